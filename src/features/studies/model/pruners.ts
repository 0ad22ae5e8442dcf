/**
 * Who may go on? A pruner looks at what a trial has reported and at what the others had reported by then. Names and rules are Optuna's.
 *
 * - `median`: stops a trial whose best report so far is worse than the median of the others at the same step, once five have
 *   been trained to their end.
 * - `successive_halving`: after 1, 2 and 4 steps only the better half of those who came that far goes on, as far as is known by
 *   then: nobody waits (ASHA, Li et al. 2020).
 */

import { median } from "../../../engine/numeric/index.ts";
import type { StudyTrial, TrialLog } from "./trial-log.ts";

export const PRUNERS = ["none", "median", "successive_halving"] as const;
export type PrunerName = (typeof PRUNERS)[number];

const MEDIAN_STARTUP_TRIALS = 5;
const REDUCTION_FACTOR = 2;

/** `trial` has its newest report already; `log` may still have it without. */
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
  // With fewer than a whole group there is nobody to be compared with.
  return others.length + 1 >= REDUCTION_FACTOR && better >= (others.length + 1) / REDUCTION_FACTOR;
}

/** 1, 2, 4 … */
function isRung(steps: number): boolean {
  return (steps & (steps - 1)) === 0;
}
