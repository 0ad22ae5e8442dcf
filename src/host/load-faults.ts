/** Fetches the palette of faults: no part of what a page opens with. */

import type { FaultFacade } from "./fault-facade.ts";

export async function loadFaults(): Promise<FaultFacade> {
  return (await import("./fault-facade.ts")).faultFacade;
}
