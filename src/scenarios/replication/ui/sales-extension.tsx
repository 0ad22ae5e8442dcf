/** Shows the protocols side by side in place of the consensus page. */

import type { ExtensionProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { Panels } from "#dashboard/parts/panels.tsx";
import { declareSales } from "./details.ts";

export function Extension({ Base, ...props }: ExtensionProps<"decision-log">) {
  const sales = props.assigns.sales ?? null;
  return sales === null ? (
    <Base {...props} />
  ) : (
    <Page label="Protocols">
      <Panels of={declareSales(sales)} />
    </Page>
  );
}
