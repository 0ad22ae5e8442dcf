/** What the picture tells of a trial: which change was tried, and whether it helped. */

import { embed, type Outcome, type Situation } from "../model/vector-store.ts";

/** Twice the index of the hyperparameter that changes most, plus 1 if it is lowered; null if none changes. */
export function changeIn(situation: Situation, vector: readonly number[] = embed(situation)): number | null {
  const steps = [...vector.slice(0, 3), ...vector.slice(7, 9)];
  const largest = steps.reduce((most, step) => (Math.abs(step) > Math.abs(most) ? step : most));
  return largest === 0 ? null : 2 * steps.indexOf(largest) + Number(largest < 0);
}

export function hasGained({ gain, margin }: Outcome): boolean {
  return gain > margin;
}
