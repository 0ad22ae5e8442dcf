/** Shrinks a failing run to fewer faults, as long as the same invariant is still violated. */

import type { InputRecord } from "#beam/world/input.ts";
import { shrinkList } from "./delta-debugging.ts";
import { replaySeed, type SeedOptions, type SeedOutcome } from "./seed-run.ts";

export interface Shrunk {
  readonly faults: readonly InputRecord[];
  readonly outcome: SeedOutcome;
  readonly tries: number;
}

const TRIES_MAX = 120;

export function shrink(options: SeedOptions, failing: SeedOutcome): Shrunk {
  const checker = failing.violation?.checker;
  let best = { faults: failing.faults, outcome: failing };
  const stillFails = (faults: readonly InputRecord[]): boolean => {
    const outcome = replaySeed(options, faults);
    if (outcome.violation?.checker === checker) best = { faults, outcome };
    return best.outcome === outcome;
  };
  const tries = [...shrinkList(failing.faults, { order: "forward", triesMax: TRIES_MAX, stillFails })].length;
  return { ...best, tries };
}
