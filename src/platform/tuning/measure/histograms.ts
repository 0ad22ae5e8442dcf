/**
 * The histograms that travel with windows and samples. They are sparse, because a window has few events, and logarithmic, so
 * that scaling a sample only shifts its buckets.
 */

import { barsOf, exp, type Histogram, ln, sumBy } from "../../../engine/numeric/index.ts";
import type { LogHistogram } from "../model/index.ts";

/** The logarithm of the ratio of two neighbouring buckets. They are finer than those of telemetry, and so add little error. */
const BUCKET_WIDTH = 0.002;
const VALUE_MIN = 1e-9;

export function toLogHistogram(histogram: Histogram): LogHistogram {
  const bars = barsOf(histogram);
  const middles = bars.map(({ low, high }) =>
    Math.min(Math.max(low / 2 + high / 2, histogram.min), histogram.max),
  );
  return {
    buckets: middles.map((value) => Math.round(ln(Math.max(value, VALUE_MIN)) / BUCKET_WIDTH) + 0),
    counts: bars.map(({ count }) => count),
  };
}

export function mergeLogHistograms(all: readonly LogHistogram[]): LogHistogram {
  if (all.length === 1) return all[0] as LogHistogram;
  const totals = new Map<number, number>();
  for (const { buckets, counts } of all)
    buckets.forEach((bucket, at) => {
      totals.set(bucket, (totals.get(bucket) ?? 0) + (counts[at] as number));
    });
  const buckets = Array.from(Int32Array.from(totals.keys()).sort());
  return { buckets, counts: buckets.map((bucket) => totals.get(bucket) as number) };
}

/** The histogram with every value multiplied by the factor that has this logarithm. */
export function scaledHistogram(histogram: LogHistogram, logFactor: number): LogHistogram {
  const shift = Math.round(logFactor / BUCKET_WIDTH);
  return shift === 0 ? histogram : { ...histogram, buckets: histogram.buckets.map((one) => one + shift) };
}

/**
 * The p-quantile by nearest rank, with the rank moved up by `z` binomial standard deviations. Comparing the result with a
 * limit is therefore the same as testing the share of events beyond that limit.
 */
export function quantileOf({ buckets, counts }: LogHistogram, p: number, z: number): number {
  const events = sumBy(counts, (count) => count);
  let rank = Math.min(events, Math.ceil(p * events + z * Math.sqrt(events * p * (1 - p))));
  let at = 0;
  for (; rank > (counts[at] as number); at++) rank -= counts[at] as number;
  return exp((buckets[at] as number) * BUCKET_WIDTH);
}
