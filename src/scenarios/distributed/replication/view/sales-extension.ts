/** Adds what each protocol has sold to the consensus view. */

import type { ViewExtension } from "../../../../host/live-view.ts";
import { createSales } from "./sales.ts";

export function createSalesExtension(): ViewExtension<"consensus"> {
  const sales = createSales();
  return (run) => ({ sales: sales(run) });
}
