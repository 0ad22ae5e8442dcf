/** Values that the text of lesson 17 and its measurement share. */

import type { PrunerName } from "../model/index.ts";

export const scenario = "tune-digits";
export const NETWORKS = 20;
/** By then even the study that gives nobody up has ended, at every seed of the lesson. */
export const END_US = 14_000_000;
/** Chance says what to try: the same settings in both studies, in the same order. */
export const parametersOf = (pruner: PrunerName) => ({ sampler: "random", pruner, trials: NETWORKS });
