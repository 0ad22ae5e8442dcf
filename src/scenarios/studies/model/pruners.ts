/**
 * Pruners decide from a trial's reports, and those of other trials at the same step, whether to stop it. They follow Optuna.
 *
 * - `median`: stops a trial whose best report so far is worse than the median of the others at the same step, once five trials
 *   have completed.
 * - `successive_halving`: after 1, 2 and 4 steps, only the better half of the trials that have reached that rung so far
 *   continues. No trial waits for others (ASHA, Li et al. 2020).
 */

import { median } from "#beam/numeric/index.ts";
import type { StudyTrial, TrialLog } from "./trial-log.ts";

export const PRUNERS = ["none", "median", "successive_halving"] as const;
export type PrunerName = (typeof PRUNERS)[number];

const MEDIAN_STARTUP_TRIALS = 5;
const REDUCTION_FACTOR = 2;

/** `trial` includes its newest report; its entry in `log` may not yet. */
export function shouldPrune(pruner: PrunerName, log: TrialLog, trial: StudyTrial): boolean {
  const steps = trial.reports.length;
  const others = log.filter(({ number, reports }) => number !== trial.number && reports.length >= steps);
  if (pruner === "median") return isBelowMedian(others, trial.reports);
  if (pruner === "successive_halving") return isOutOfRung(others, trial.reports);
  return false;
}

function isBelowMedian(others: TrialLog, reports: readonly number[]): boolean {
  const complete = others.filter(({ state }) => state === "complete");
  if (complete.length < MEDIAN_STARTUP_TRIALS) return false;
  return Math.min(...reports) > median(others.map((other) => other.reports[reports.length - 1] as number));
}

function isOutOfRung(others: TrialLog, reports: readonly number[]): boolean {
  const steps = reports.length;
  if (!isRung(steps)) return false;
  const own = reports[steps - 1] as number;
  const better = others.filter((other) => (other.reports[steps - 1] as number) < own).length;
  // A trial is never pruned until enough others have reached the rung.
  return others.length + 1 >= REDUCTION_FACTOR && better >= (others.length + 1) / REDUCTION_FACTOR;
}

/** True for the steps 1, 2, 4, … */
function isRung(steps: number): boolean {
  return (steps & (steps - 1)) === 0;
}
