/** Loads the comparison code and its worker on demand. */

import type { CompareClient } from "./compare-client.ts";
import { loadCode } from "./load-code.ts";

export async function loadCompare(): Promise<CompareClient> {
  return (await loadCode(() => import("./start-compare-worker.ts"))).startComparing();
}
