/** Loads the fault palette on demand. */

import type { FaultFacade } from "./fault-facade.ts";

export async function loadFaults(): Promise<FaultFacade> {
  return (await import("./fault-facade.ts")).faultFacade;
}
