/**
 * The histograms that travel with windows and samples. They are sparse, because a window has few events, and logarithmic, so
 * that scaling a sample only shifts its buckets.
 */

import { barsOf, exp, type Histogram, ln, sumBy } from "#beam/numeric/index.ts";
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

function eventsFrom({ buckets, counts }: LogHistogram, first: number): number {
  return counts.reduce((sum, count, at) => ((buckets[at] as number) >= first ? sum + count : sum), 0);
}

function bucketAt({ buckets, counts }: LogHistogram, rank: number): number {
  let [at, left] = [0, rank];
  for (; at < counts.length - 1 && left > (counts[at] as number); at++) left -= counts[at] as number;
  return buckets[at] as number;
}

/**
 * How many times the binomial variance the windows show in their share of events from this bucket on, and at least 1. The
 * slow requests of one backlog are not independent, so they prove no more than a few would.
 */
function overdispersion(windows: readonly LogHistogram[], first: number): number {
  const parts = windows.map((one) => ({ all: eventsFrom(one, -Infinity), slow: eventsFrom(one, first) }));
  const events = sumBy(parts, ({ all }) => all);
  const share = sumBy(parts, ({ slow }) => slow) / events;
  const binomial = events * share * (1 - share) * (1 - 1 / parts.length);
  const observed = sumBy(parts, ({ all, slow }) => (slow - all * share) * (slow - all * share));
  return binomial > 0 ? Math.max(1, observed / binomial) : 1;
}

/**
 * The p-quantile of these windows' events by nearest rank, with the rank moved up by `z` standard deviations. Comparing the
 * result with a limit is therefore the same as testing the share of events beyond that limit.
 */
export function quantileOf(windows: readonly LogHistogram[], p: number, z: number): number {
  const merged = mergeLogHistograms(windows);
  const events = sumBy(merged.counts, (count) => count);
  const own = bucketAt(merged, Math.ceil(p * events));
  if (z === 0) return exp(own * BUCKET_WIDTH);
  const variance = events * p * (1 - p) * overdispersion(windows, z > 0 ? own + 1 : own);
  return exp(bucketAt(merged, Math.ceil(p * events + z * Math.sqrt(variance))) * BUCKET_WIDTH);
}
