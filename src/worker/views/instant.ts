/** What a picture that is stepped through needs to know about the instant shown. */

import { describeOpening } from "#analysis/faults/outcome.ts";
import { roleOf } from "#analysis/run/action-role.ts";
import type { Run } from "#analysis/run/run.ts";

/** The faults and cures of this instant, each as a sentence. */
export function faultsNow(run: Run): readonly string[] {
  const { notes, world } = run;
  return notes
    .filter(({ record }) => record.atUs === world.nowUs && roleOf(world, record.action) !== "order")
    .map((note) => `${describeOpening(run, note)}.`);
}

/** The earliest of the run's next event and those of `othersUs` that are still to come; null if there is none. */
export function nextEventUs({ world }: Run, othersUs: readonly number[] = []): number | null {
  const us = Math.min(world.nextTimeUs(), ...othersUs.filter((one) => one > world.nowUs));
  return Number.isFinite(us) ? us : null;
}
