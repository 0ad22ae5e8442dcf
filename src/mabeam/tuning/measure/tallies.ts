/**
 * Tallies: the measurements of a goal (a tuned metric or a constraint) as sums, which can be added over nodes and time, unlike
 * means or quantiles.
 */

import { barsOf, sumBy } from "#beam/numeric/index.ts";
import type { Goal, LogHistogram } from "../model/index.ts";
import { mergeLogHistograms, quantileOf, toLogHistogram } from "./histograms.ts";
import { isLogarithmic } from "./samples.ts";
import { addedTo, amountAdded, type Totals, valueIn } from "./window-values.ts";

/**
 * The goal's value is `amount / weight`. For a quantile it comes from `histogram` instead, and `amount` counts the events beyond
 * the limit.
 */
export type Tally = { readonly amount: number; readonly weight: number; readonly histogram?: LogHistogram };

export function tallyIn(goal: Goal, before: Totals, after: Totals, seconds: number): Tally {
  const { metric, statistic, per, limit, isMaximized } = goal;
  const amountOf = (id: string): number => amountAdded(id, before, after);
  if (statistic === "ratio") return { amount: amountOf(metric.id), weight: sumBy(per, amountOf) };
  if (statistic === "rate" || metric.kind === "gauge") {
    const value = valueIn(goal, before, after, seconds);
    return { amount: value ?? 0, weight: Number(value !== undefined) };
  }
  const added = addedTo(metric.id, before, after);
  if (!isLogarithmic(goal)) return { amount: added.sum, weight: added.count };
  // The bucket that holds the limit counts as within it.
  const beyond = barsOf(added).filter(
    ({ low, high }) => limit !== null && (isMaximized ? high <= limit : low > limit),
  );
  return {
    amount: sumBy(beyond, ({ count }) => count),
    weight: added.count,
    histogram: toLogHistogram(added),
  };
}

export function mergeTallies(all: readonly Tally[]): Tally {
  const histograms = all.flatMap(({ histogram }) => histogram ?? []);
  return {
    amount: sumBy(all, ({ amount }) => amount),
    weight: sumBy(all, ({ weight }) => weight),
    ...(histograms.length > 0 && { histogram: mergeLogHistograms(histograms) }),
  };
}

/** The share of events at or below a quantile: 0.95 for p95. */
export function rankOf({ statistic }: Goal): number {
  return Number(statistic.slice(1)) / 100;
}

/** The goal's value over all these tallies, in the metric's unit; null without events. */
export function levelOfTallies(goal: Goal, all: readonly Tally[]): number | null {
  const { amount, weight, histogram } = mergeTallies(all);
  if (weight === 0) return null;
  return histogram ? quantileOf([histogram], rankOf(goal), 0) : amount / weight;
}
