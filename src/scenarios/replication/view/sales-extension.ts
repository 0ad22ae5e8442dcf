/** Adds what each protocol has sold to the consensus view. */

import type { ViewExtension } from "#worker/live-view.ts";
import { salesOf } from "./sales.ts";

export function createSalesExtension(): ViewExtension<"decision-log"> {
  return ({ world }) => ({ sales: salesOf(world) });
}
