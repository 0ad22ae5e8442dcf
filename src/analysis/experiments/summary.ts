/** Summarises one metric over many seeds. Values are in seed order, whichever finished first. */

import { type MedianInterval, medianInterval } from "./median.ts";
import type { MetricId } from "./metric-list.ts";
import type { TrialOutcome } from "./order.ts";

export interface SeedValue {
  readonly seed: number;
  readonly value: number;
}

export interface MetricSummary {
  readonly figure: MetricId;
  /** Over the seeds that have a value; null when none has. */
  readonly interval: MedianInterval | null;
  readonly values: readonly SeedValue[];
  /** Seeds without a value. */
  readonly missing: number;
}

/** A run stopped by a violation contributes no values, because it is not comparable with complete runs. */
export function summarise(figure: MetricId, outcomes: readonly TrialOutcome[]): MetricSummary {
  const values = outcomes
    .flatMap(({ seed, figures, violation }) => {
      const value = violation === null ? figures[figure] : null;
      return value === null ? [] : [{ seed, value }];
    })
    .sort((a, b) => a.seed - b.seed);
  const interval = values.length === 0 ? null : medianInterval(values.map(({ value }) => value));
  return { figure, interval, values, missing: outcomes.length - values.length };
}
