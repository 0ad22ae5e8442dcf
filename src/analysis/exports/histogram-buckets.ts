/**
 * Recorded histograms as the explicit buckets of Prometheus and OTLP.
 *
 * Both formats count a value that equals a bound in that bound's bucket. A recorded bar is [low, high) and cannot tell 512 from
 * 513, so a series also counts the values that are exactly a power of two, and these are moved to the bucket below.
 */

/**
 * Prometheus and OTLP histograms have the same 31 bounds on every node and in every run, so they can be summed by
 * `le`. The bounds are the powers of two from 2⁻¹⁰ to 2²⁰ in the recorded unit, and `prometheus-base-units` converts
 * them: 256 ms is `le="0.256"`. Counts are exact, and include a value that equals the bound.
 *
 * @format Histogram bounds
 */

import { barsOf, type Histogram } from "#beam/numeric/index.ts";
import type { MetricReading } from "#foundation/telemetry/index.ts";

/** Powers of two from 1/1024 to 1,048,576. In milliseconds that is about 1 µs to 17 minutes. */
const EDGES: readonly number[] = Array.from({ length: 31 }, (_, i) => (1 << i) / 1024);

export interface Buckets {
  /** Inclusive upper bounds, ascending. */
  readonly bounds: readonly number[];
  /** Not cumulative. One more than there are bounds: the last counts the values above them all. */
  readonly counts: readonly number[];
}

/** `divisor` converts the bounds to another unit, such as 1000 for milliseconds to seconds. */
export function bucketsOf(
  histogram: Histogram,
  powersOfTwo: MetricReading["powersOfTwo"],
  divisor = 1,
): Buckets {
  const counts = new Array<number>(EDGES.length + 1).fill(0);
  let bucket = 0;
  for (const { low, count } of barsOf(histogram)) {
    while (low >= (EDGES[bucket] ?? Number.POSITIVE_INFINITY)) bucket++;
    counts[bucket] = (counts[bucket] as number) + count;
  }
  for (const [i, edge] of EDGES.entries()) {
    const onEdge = powersOfTwo?.[edge] ?? 0;
    counts[i] = (counts[i] as number) + onEdge;
    counts[i + 1] = (counts[i + 1] as number) - onEdge;
  }
  return { bounds: EDGES.map((edge) => edge / divisor), counts };
}
