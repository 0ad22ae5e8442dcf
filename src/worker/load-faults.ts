/** Loads the fault palette on demand. */

import type { faultFacade } from "./fault-facade.ts";
import { loadCode } from "./load-code.ts";

export async function loadFaults(): Promise<typeof faultFacade> {
  return (await loadCode(() => import("./fault-facade.ts"))).faultFacade;
}
