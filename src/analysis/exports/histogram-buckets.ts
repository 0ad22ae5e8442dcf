/**
 * Recorded histograms as the explicit buckets of Prometheus and OTLP.
 *
 * The bounds are fixed, so series of different nodes, times and runs can be summed by bound.
 *
 * Both formats count a value that equals a bound in that bound's bucket. A recorded bar is [low, high) and cannot tell 512 from
 * 513, so no exact count exists for `le="512"`. Each bound is therefore the largest double below a power of two
 * (511.99999999999994), for which the count is exact.
 */

import { barsOf, type Histogram } from "../../engine/numeric/index.ts";

/** Powers of two from 1/1024 to 1,048,576. In milliseconds that is about 1 µs to 17 minutes. */
const EDGES: readonly number[] = Array.from({ length: 31 }, (_, i) => (1 << i) / 1024);

/** Multiplying a positive normal double by this gives the next smaller double. */
const JUST_BELOW = 1 - Number.EPSILON / 2;

export interface Buckets {
  /** Inclusive upper bounds, ascending. */
  readonly bounds: readonly number[];
  /** Not cumulative. One more than there are bounds: the last counts the values above them all. */
  readonly counts: readonly number[];
}

/** `divisor` converts the bounds to another unit, such as 1000 for milliseconds to seconds. */
export function bucketsOf(histogram: Histogram, divisor = 1): Buckets {
  const counts = new Array<number>(EDGES.length + 1).fill(0);
  let bucket = 0;
  for (const { low, count } of barsOf(histogram)) {
    while (low >= (EDGES[bucket] ?? Number.POSITIVE_INFINITY)) bucket++;
    counts[bucket] = (counts[bucket] as number) + count;
  }
  return { bounds: EDGES.map((edge) => (edge / divisor) * JUST_BELOW), counts };
}
