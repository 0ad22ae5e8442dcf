/** Trials in two of their dimensions: which change was tried, and the validation loss at the time. */

import { embed, type Outcome, type Situation } from "../model/vector-store.ts";

export interface TrialPoint {
  /** Twice the index of the hyperparameter that changes most, plus 1 if it is lowered; null if none changes. */
  readonly change: number | null;
  readonly loss: number;
}

export function pointOf(situation: Situation, vector: readonly number[] = embed(situation)): TrialPoint {
  const steps = [...vector.slice(0, 3), ...vector.slice(7, 9)];
  const largest = steps.reduce((most, step) => (Math.abs(step) > Math.abs(most) ? step : most));
  return {
    change: largest === 0 ? null : 2 * steps.indexOf(largest) + Number(largest < 0),
    loss: situation.loss,
  };
}

export function hasGained({ gain, margin }: Outcome): boolean {
  return gain > margin;
}
