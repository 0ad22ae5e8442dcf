/** Loads the fault palette on demand. */

import type { faultFacade } from "./fault-facade.ts";

export async function loadFaults(): Promise<typeof faultFacade> {
  return (await import("./fault-facade.ts")).faultFacade;
}
