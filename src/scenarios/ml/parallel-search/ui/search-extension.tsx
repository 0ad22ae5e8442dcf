/** Shows the teams' searches in place of the variables page. */

import type { ExtensionProps } from "../../../../web/page.ts";
import { SearchView } from "./search-view.tsx";

export function Extension({ Base, ...props }: ExtensionProps<"variables">) {
  const { searches = {} } = props.assigns;
  if (Object.keys(searches).length === 0) return <Base {...props} />;
  return <SearchView searches={searches} select={props.select} />;
}
