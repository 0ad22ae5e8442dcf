/** Loads the named moments on demand, to keep them out of the first load. */

import type { NamedMoment } from "../analysis/moment.ts";

export async function loadMoments(): Promise<readonly NamedMoment[]> {
  return (await import("../catalog/moments.ts")).MOMENTS;
}
