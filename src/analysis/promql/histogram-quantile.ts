/** PromQL's `histogram_quantile`, over buckets with the label `le`. */

import { groupBy, labelOf, type Vector, without, withoutNames } from "./labels.ts";
import type { PrometheusVersion } from "./version.ts";

/** Prometheus 3 takes a relative difference below this between neighbouring buckets for a rounding error. */
const TOLERANCE = 1e-12;

export function histogramQuantile(share: number, vector: Vector, version: PrometheusVersion): Vector {
  const withBound = vector.filter(({ labels }) => !Number.isNaN(boundOf(labelOf(labels, "le"))));
  return withoutNames(
    groupBy(withBound, (labels) => without(labels, "le")).map(([labels, elements]) => {
      // Two spellings of one bound are one bucket.
      const counts = new Map<number, number>();
      for (const one of elements) {
        const bound = boundOf(labelOf(one.labels, "le"));
        counts.set(bound, (counts.get(bound) ?? 0) + one.value);
      }
      const bounds = [...counts.keys()].sort((a, b) => a - b);
      const sorted = bounds.map((bound) => counts.get(bound) as number);
      return { labels, value: quantileOf(share, bounds, monotonic(sorted, version)) };
    }),
  );
}

/** NaN for text that is no number. */
export function boundOf(text: string): number {
  if (/^[+-]?inf(inity)?$/i.test(text))
    return text.startsWith("-") ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  return /^[\d.e+-]+$/i.test(text) ? Number(text) : Number.NaN;
}

/** Rates of cumulative counts can dip by rounding. */
function monotonic(counts: readonly number[], version: PrometheusVersion): readonly number[] {
  let highest = counts[0] as number;
  return counts.map((count) => {
    const isNoise =
      version === 3 && Math.abs(count - highest) < TOLERANCE * (Math.abs(count) + Math.abs(highest));
    if (isNoise || count < highest) return highest;
    if (version === 3 || count > highest) highest = count;
    return count;
  });
}

/** Linear within the bucket that holds the rank. */
function quantileOf(share: number, bounds: readonly number[], counts: readonly number[]): number {
  if (share < 0 || share > 1) return share * Number.POSITIVE_INFINITY;
  const total = counts.at(-1) as number;
  const isWhole = bounds.length >= 2 && bounds.at(-1) === Number.POSITIVE_INFINITY;
  if (!isWhole || total === 0 || Number.isNaN(share)) return Number.NaN;
  const rank = share * total;
  const index = counts.slice(0, -1).findIndex((count) => count >= rank);
  if (index < 0) return bounds.at(-2) as number;
  const [low, high] = [bounds[index - 1] ?? 0, bounds[index] as number];
  if (index === 0 && high <= 0) return high;
  const below = counts[index - 1] ?? 0;
  return low + (high - low) * ((rank - below) / ((counts[index] as number) - below));
}
