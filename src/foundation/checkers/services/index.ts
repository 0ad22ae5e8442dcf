/** Checkers for failure detection, membership, election, placement, locks and shared data. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { deadIsFinal, detectorRules, ownIncarnation } from "./alive.ts";
import { oneLeaderAtATime, oneLeaderPerTerm, termsAndVotes } from "./election.ts";
import { epochsRise, noFencedCopy, nothingWithoutLease, oneCopy } from "./placement.ts";

export { LOCK_CHECKERS } from "./locks.ts";
export { SHARED_DATA_CHECKERS } from "./shared-data.ts";

export const PLACEMENT_CHECKERS: readonly Checker[] = [epochsRise, oneCopy, nothingWithoutLease];

/** For distributed supervision with `failoverUs`. */
export const FENCED_PLACEMENT_CHECKERS: readonly Checker[] = [epochsRise, noFencedCopy];

export const SERVICE_CHECKERS: readonly Checker[] = [
  detectorRules,
  deadIsFinal,
  ownIncarnation,
  oneLeaderPerTerm,
  termsAndVotes,
  oneLeaderAtATime,
  ...PLACEMENT_CHECKERS,
];
