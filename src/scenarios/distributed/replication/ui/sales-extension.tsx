/** Shows the protocols side by side in place of the consensus page. */

import type { ExtensionProps } from "../../../../web/page.ts";
import { Sales } from "./sales.tsx";

export function Extension({ Base, ...props }: ExtensionProps<"consensus">) {
  const sales = props.assigns.sales ?? null;
  return sales === null ? <Base {...props} /> : <Sales sales={sales} />;
}
