/** Summaries of timings, the p99 regression gate, and the slope of a series. */

import { meanInterval, quantileOfSorted, sortedCopy } from "#beam/numeric/index.ts";

/** The gate allows a p99 this many times that of the baseline. */
const REGRESSION_MAX = 1.05;
const TAIL = 0.025;

export type Figures = Readonly<Record<string, number>>;

/** Leaves out what the sample is too small for: one timing gives only a mean, and the p99 interval needs 368. */
export function summarize(timingsMs: readonly number[]): Figures {
  const samples = timingsMs.length;
  const mean = meanInterval(timingsMs);
  if (samples < 2) return { samples, meanMs: mean.estimate };
  const sorted = sortedCopy(timingsMs);
  const [low, high] = quantileRanks(samples, 0.99).map((rank) => sorted[rank - 1]);
  return {
    samples,
    meanMs: mean.estimate,
    meanMarginMs: mean.high - mean.estimate,
    medianMs: quantileOfSorted(sorted, 0.5),
    p95Ms: quantileOfSorted(sorted, 0.95),
    p99Ms: quantileOfSorted(sorted, 0.99),
    ...(low !== undefined && high !== undefined && { p99LowMs: low, p99HighMs: high }),
  };
}

/**
 * The ranks, from 1, of the order statistics that enclose an upper quantile with 95% confidence, whatever the
 * distribution. The number of samples above the quantile is binomial. A rank beyond the sample means no bound.
 */
export function quantileRanks(count: number, quantile: number): readonly [low: number, high: number] {
  let probability = 1;
  for (let i = 0; i < count; i++) probability *= quantile;
  let high = count + 1;
  let above = 0;
  for (let cumulative = probability; cumulative < 1 - TAIL; cumulative += probability) {
    if (cumulative <= TAIL) high = count - above;
    probability *= ((count - above) / (above + 1)) * ((1 - quantile) / quantile);
    above++;
  }
  return [count - above, high];
}

/**
 * Fails when the median is over its budget, or the whole p99 interval lies more than 5% above the baseline's, which noise
 * does not cause.
 *
 * For Raft the interval is wide, so only a large regression fails.
 */
export function gate(candidate: Figures, baseline: Figures): "passed" | "failed" | "inconclusive" {
  if (Number(candidate["medianMs"]) > Number(candidate["budgetMs"])) return "failed";
  const [low, limit] = [candidate["p99LowMs"], baseline["p99HighMs"]];
  if (low === undefined || limit === undefined) return "inconclusive";
  return low > REGRESSION_MAX * limit ? "failed" : "passed";
}

/** Least-squares growth from one value to the next. Needs two values or more. */
export function slopeOf(values: readonly number[]): number {
  const middle = (values.length - 1) / 2;
  let [covariance, variance] = [0, 0];
  for (const [index, value] of values.entries()) {
    covariance += (index - middle) * value;
    variance += (index - middle) * (index - middle);
  }
  return covariance / variance;
}
