/**
 * Quality gates for samplers. They compare distributions over seeds, never single runs.
 * - Gate A, not broken: it beats random search wherever Optuna's sampler of that name does, which is everywhere but `cond9`.
 * - Gate B, as good: after 100 and 300 trials its median is no worse than Optuna's 75th percentile on all but two of eleven
 *   objectives, and within three times Optuna's median on those two. Objectives with a central optimum do not count.
 */

import { median, rankTestP } from "#beam/numeric/index.ts";
import type { OptunaFigures } from "./optuna-figures.ts";

const GATE_TRIALS = [100, 300] as const;
export const GATE_SEEDS = 20;

/** Objectives on which no sampler beats random search. */
const CHANCE_IS_ENOUGH = ["cond9"];
const SIGNIFICANT = 0.01;
const MISSES_MAX = 2;
const MISS_FACTOR_MAX = 3;

export function isCentred(objective: string): boolean {
  return objective.endsWith("_centred");
}

/** Whether a sampler beats random search, given the regrets of each seed after 100 trials. */
export function beatsChance(
  objective: string,
  ours: readonly number[],
  byChance: readonly number[],
): boolean {
  if (CHANCE_IS_ENOUGH.includes(objective)) return true;
  return median(ours) < median(byChance) && rankTestP(ours, byChance) < SIGNIFICANT;
}

/** The trial counts at which Optuna's sampler was measured. */
export function measuredTrials({ regret }: OptunaFigures): readonly (100 | 300)[] {
  return GATE_TRIALS.filter((trials) =>
    Object.values(regret).every((reached) => reached[trials] !== undefined),
  );
}

/** How a median compares with Optuna's: at least as good, within a factor of three, or worse. */
export type Standing = "reached" | "near" | "missed";

export function standingOf(
  { regret }: OptunaFigures,
  objective: string,
  trials: 100 | 300,
  ours: number,
): Standing {
  const [middle, upperQuartile] = regret[objective]?.[trials] ?? [0, 0];
  if (ours <= upperQuartile) return "reached";
  return ours <= MISS_FACTOR_MAX * middle ? "near" : "missed";
}

const AUTO_REACHED_MIN = 10;

/** Gate B for `auto`, which is held to Optuna's best sampler on each of all thirteen objectives. */
export function matchesTheBest(standings: readonly Standing[]): boolean {
  return standings.filter((one) => one === "reached").length >= AUTO_REACHED_MIN;
}

/** Gate B. `standings` has the worse of the two standings for each objective that counts. */
export function isAsGood(standings: readonly Standing[]): boolean {
  return !standings.includes("missed") && standings.filter((one) => one === "near").length <= MISSES_MAX;
}
