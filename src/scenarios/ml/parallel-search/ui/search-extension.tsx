/** Shows the teams' searches in place of the variables page. */

import { useThrottled } from "../../../../web/charts/use-throttled.ts";
import type { ExtensionProps } from "../../../../web/page.ts";
import { SearchView } from "./search-view.tsx";

export function Extension({ Base, ...props }: ExtensionProps<"variables">) {
  const { searches = {} } = useThrottled(props.assigns);
  if (Object.keys(searches).length === 0) return <Base {...props} />;
  return <SearchView searches={searches} select={props.select} />;
}
