/** Fetches the named moments: no part of what a page opens with. */

import type { NamedMoment } from "./moment-list.ts";

export async function loadMoments(): Promise<readonly NamedMoment[]> {
  return (await import("./moment-list.ts")).MOMENTS;
}
