/** The value of a goal in one window, from a node's telemetry at the window's two ends. */

import {
  EMPTY_HISTOGRAM,
  type Histogram,
  quantileOfHistogram,
  subtractHistogram,
  sumBy,
} from "../../../engine/numeric/index.ts";
import type { Goal, Values, Window } from "../model/index.ts";

/** All series of one metric together. */
export type Total = { readonly count: number; readonly value: number; readonly histogram: Histogram };
export type Totals = { readonly [metric: string]: Total };

export const NO_TOTAL: Total = { count: 0, value: 0, histogram: EMPTY_HISTOGRAM };

/** Undefined if the window had no events to compute it from. */
export function valueIn(
  { metric, statistic, per }: Goal,
  before: Totals,
  after: Totals,
  seconds: number,
): number | undefined {
  const amountOf = (id: string): number => {
    const [earlier, later] = [before[id] ?? NO_TOTAL, after[id] ?? NO_TOTAL];
    return later.histogram.count > 0 ? later.count - earlier.count : later.value - earlier.value;
  };
  if (statistic === "rate") return amountOf(metric.id) / seconds;
  if (statistic === "ratio")
    return sumBy(per, amountOf) > 0 ? amountOf(metric.id) / sumBy(per, amountOf) : undefined;
  if (metric.kind === "gauge") return after[metric.id]?.value;
  const added = subtractHistogram(
    (after[metric.id] ?? NO_TOTAL).histogram,
    (before[metric.id] ?? NO_TOTAL).histogram,
  );
  if (added.count === 0) return undefined;
  return statistic === "mean"
    ? added.sum / added.count
    : quantileOfHistogram(added, Number(statistic.slice(1)) / 100);
}

/** Whether the node had these values for the whole window, and for `settleUs` before it. */
export function ranOn({ point, changedUs, startUs }: Window, values: Values, settleUs: number): boolean {
  return Object.keys(values).every(
    (name) => point[name] === values[name] && startUs - (changedUs[name] ?? 0) >= settleUs,
  );
}
