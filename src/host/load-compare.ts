/** Loads the comparison code and its worker on demand. */

import type { CompareClient } from "./compare-client.ts";

export async function loadCompare(): Promise<CompareClient> {
  return (await import("./start-compare-worker.ts")).startComparing();
}
