/** Gives the run on screen its checkpoint caches. Only the simulation worker loads this; the sandbox for users' code does not. */

import type { Timeline } from "#analysis/timeline/timeline.ts";
import { DiskCache } from "./disk-cache.ts";
import { OpfsFile } from "./opfs-file.ts";
import { removeOrphans } from "./slots.ts";

export { ResumeCache } from "./resume-cache.ts";

/** Nothing announces that another tab has crashed. */
const SWEEP_EVERY_MS = 30_000;

let current: DiskCache | undefined;

/** Deletes the cache of the run before. */
export function cacheOnDisk(timeline: Timeline, clock: () => number): void {
  if (current === undefined) {
    void removeOrphans();
    setInterval(removeOrphans, SWEEP_EVERY_MS);
  }
  current?.close();
  current = new DiskCache({ open: (owner) => new OpfsFile(owner, clock), clock });
  timeline.attachCache(current);
}
