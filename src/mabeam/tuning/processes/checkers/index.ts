/** The invariants of the tuning loop. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { returnsFirst, valuesAreCovered } from "./control.ts";
import { keepsCure } from "./cures.ts";
import { evidenceIsCurrent, harmCounts, liarsCannotSwing, oldEvidenceIsDropped } from "./evidence.ts";
import { avoidsFailures, probationNeedsData, slosGuard, wideNeedsMiss, winHidesNoHarm } from "./guards.ts";
import { INTEREST_CHECKERS, ordersTakeEffect } from "./interests.ts";
import { judgesLastingEffect } from "./lasting-effect.ts";
import {
  durationsNotNegative,
  leaseEnds,
  offIsQuiet,
  stopsHarmEarly,
  trialOnMinority,
} from "./live-trials.ts";
import { keepsTrying } from "./outages.ts";
import { avoidsKnownHarm, changeIsWatched, restoresModel, rollbackHasControl } from "./probation.ts";
import { searchLearns } from "./search.ts";

export const TUNING_CHECKERS: readonly Checker[] = [
  leaseEnds,
  trialOnMinority,
  stopsHarmEarly,
  offIsQuiet,
  liarsCannotSwing,
  harmCounts,
  evidenceIsCurrent,
  oldEvidenceIsDropped,
  changeIsWatched,
  rollbackHasControl,
  restoresModel,
  avoidsKnownHarm,
  slosGuard,
  wideNeedsMiss,
  probationNeedsData,
  avoidsFailures,
  returnsFirst,
  durationsNotNegative,
  ...INTEREST_CHECKERS,
  valuesAreCovered,
  keepsCure,
  winHidesNoHarm,
  judgesLastingEffect,
  searchLearns,
  keepsTrying,
  ordersTakeEffect,
];
