/** The value of a goal in one window, from a node's telemetry at the window's two ends. */

import {
  barsOf,
  EMPTY_HISTOGRAM,
  type Histogram,
  quantileOfHistogram,
  subtractHistogram,
  sumBy,
} from "#beam/numeric/index.ts";
import type { Goal, Reading, Tail, Values, Window } from "../model/index.ts";
import { toLogHistogram } from "./histograms.ts";
import { isLogarithmic } from "./samples.ts";

/** All series of one metric together. */
export type Total = { readonly count: number; readonly value: number; readonly histogram: Histogram };
export type Totals = { readonly [metric: string]: Total };

export const NO_TOTAL: Total = { count: 0, value: 0, histogram: EMPTY_HISTOGRAM };

export function addedTo(metric: string, before: Totals, after: Totals): Histogram {
  return subtractHistogram((after[metric] ?? NO_TOTAL).histogram, (before[metric] ?? NO_TOTAL).histogram);
}

/** What a counter has gained, or the events that a histogram has. */
export function amountAdded(metric: string, before: Totals, after: Totals): number {
  const [earlier, later] = [before[metric] ?? NO_TOTAL, after[metric] ?? NO_TOTAL];
  return later.histogram.count > 0 ? later.count - earlier.count : later.value - earlier.value;
}

/** The events of one window, for each goal that is a quantile and has any. */
export function histogramsIn(
  goals: readonly Goal[],
  before: Totals,
  after: Totals,
): NonNullable<Reading["histograms"]> {
  const entries = goals.filter(isLogarithmic).flatMap(({ key, metric }) => {
    const added = addedTo(metric.id, before, after);
    return added.count === 0 ? [] : [[key, toLogHistogram(added)]];
  });
  return Object.fromEntries(entries);
}

/** A goal's statistic over one window. Undefined if the window had no events to compute it from. */
export function valueIn(
  { metric, statistic, per }: Goal,
  before: Totals,
  after: Totals,
  seconds: number,
): number | undefined {
  const amountOf = (id: string): number => amountAdded(id, before, after);
  if (statistic === "rate") return amountOf(metric.id) / seconds;
  if (statistic === "ratio")
    return sumBy(per, amountOf) > 0 ? amountOf(metric.id) / sumBy(per, amountOf) : undefined;
  if (metric.kind === "gauge") return after[metric.id]?.value;
  const added = addedTo(metric.id, before, after);
  if (added.count === 0) return undefined;
  return statistic === "mean"
    ? added.sum / added.count
    : quantileOfHistogram(added, Number(statistic.slice(1)) / 100);
}

/** A duration is slow from this multiple of its window's median. */
const SLOW_FACTOR = 4;

/** The slow end of a histogram of durations in one window; undefined if it had no events. */
export function tailIn({ metric }: Goal, unitUs: number, before: Totals, after: Totals): Tail | undefined {
  const added = addedTo(metric.id, before, after);
  if (added.count === 0) return undefined;
  const slowFrom = SLOW_FACTOR * quantileOfHistogram(added, 0.5);
  const bars = barsOf(added);
  return {
    count: added.count,
    slow: sumBy(bars, ({ low, count }) => (low > slowFrom ? count : 0)),
    longestUs: Math.round(unitUs * (bars.at(-1)?.high ?? 0)),
  };
}

/** A window as evidence on these variables. */
export function readingOf(node: number, window: Window, names: readonly string[]): Reading {
  const { startUs, endUs, point, changedUs, values, outcomes = {}, tails = {}, histograms } = window;
  return {
    node,
    endUs,
    point: Object.fromEntries(Object.entries(point).filter(([name]) => names.includes(name))),
    ageUs: startUs - Math.max(0, ...names.map((name) => changedUs[name] ?? 0)),
    values,
    outcomes,
    tails,
    ...(histograms && { histograms }),
  };
}

/** Whether the node had these values for the whole window, and for `settleUs` before it. */
export function ranOn({ point, changedUs, startUs }: Window, values: Values, settleUs: number): boolean {
  return Object.keys(values).every(
    (name) => point[name] === values[name] && startUs - (changedUs[name] ?? 0) >= settleUs,
  );
}
