/** A finished run of a sweep: its results, and the marks of what went wrong in it. */

import type { Result } from "#beam/base/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import { formatSeconds } from "../figures/numbers.ts";
import { METRICS } from "./metric-list.ts";
import type { ExperimentOutcome, FoundViolation, LostValue, MissedInput, TrialOutcome } from "./order.ts";
import type { SweepJob, SweepPoint } from "./sweep.ts";

export interface SweepRun {
  readonly values: SweepPoint;
  readonly seed: number;
  /** What the run measured; null if it failed. */
  readonly outcome: TrialOutcome | null;
  readonly error: string | null;
}

export type RunMark =
  | { readonly kind: "failed"; readonly error: string }
  | ({ readonly kind: "violation" } & FoundViolation)
  | ({ readonly kind: "not_held" } & LostValue)
  | ({ readonly kind: "missed_input" } & MissedInput);

export function sweepRunOf({ values, order }: SweepJob, reply: Result<ExperimentOutcome>): SweepRun {
  const outcome = reply.ok ? (reply.value as TrialOutcome) : null;
  return { values, seed: order.seed, outcome, error: reply.ok ? null : reply.error };
}

export function marksOf({ outcome, error }: SweepRun): readonly RunMark[] {
  if (outcome === null) return [{ kind: "failed", error: error ?? "" }];
  const { violation, lost, missedInputs } = outcome;
  return [
    ...(violation === null ? [] : [{ kind: "violation", ...violation } as const]),
    ...lost.map((one) => ({ kind: "not_held", ...one }) as const),
    ...missedInputs.map((one) => ({ kind: "missed_input", ...one }) as const),
  ];
}

/** Whether a run with these marks can be compared with others: it reached its end, and kept its fixed values throughout. */
export function isComparable(marks: readonly RunMark[]): boolean {
  return marks.every(({ kind }) => kind === "missed_input");
}

export function markText(mark: RunMark): string {
  if (mark.kind === "failed") return `failed: ${mark.error}`;
  const at = formatSeconds(mark.atUs / 1e6);
  if (mark.kind === "violation") return `violated ${mark.checker} at ${at}, and stopped`;
  if (mark.kind === "not_held") return `${mark.name} was ${mark.found} at ${at}, not the fixed value`;
  return `${mark.status} “${mark.action}” at ${at}: ${mark.reason}`;
}

/** The run's own results, and then the metrics that every run has. */
export function resultsOf({ results, figures, isRegression }: TrialOutcome): readonly RunResult[] {
  const general = METRICS.filter(({ id }) => results.every((own) => own.id !== id));
  return [
    ...results,
    ...general.map(({ hint: _hint, ...spec }) => ({
      ...spec,
      ...(isRegression && spec.id === "accuracy" && { title: "Validation R²" }),
      value: figures[spec.id],
    })),
  ];
}
