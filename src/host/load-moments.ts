/** Loads the named moments on demand, to keep them out of the first load. */

import type { NamedMoment } from "../analysis/moment.ts";
import { loadCode } from "./load-code.ts";

export async function loadMoments(): Promise<readonly NamedMoment[]> {
  return (await loadCode(() => import("../catalog/moments.ts"))).MOMENTS;
}
