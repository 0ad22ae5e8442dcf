/** What a worker has found at the point of a trial, and how it tells the study. */

import type { Term } from "#beam/kernel/index.ts";

/** `value` is null where the objective gave NaN or an infinity. */
export type Evaluation = { readonly trial: number; readonly value: number | null };

export function evaluationOf(trial: number, value: number): Evaluation {
  return { trial, value: Number.isFinite(value) ? value : null };
}

export function reportOf({ trial, value }: Evaluation): Term {
  return value === null ? ["infeasible", trial] : ["report", trial, [value], true];
}
