/**
 * Half-rank output warping for a Gaussian process (Song et al. 2024): the better half of the values is standardised, and the
 * worse half keeps only its ranks, so that outliers do not distort the fit.
 */

import { euclideanNorm, normalQuantile, sum } from "../../../engine/numeric/index.ts";

const OUTLIER_RATIO = 1_000;

/** Of values sorted from the best to the worst: the same order, with the middle at 0. */
export function tamed(sorted: readonly number[]): Float64Array {
  const count = sorted.length;
  const half = Math.ceil(count / 2);
  const middle = sorted[half - 1] as number;
  const off = Float64Array.from(sorted.slice(0, half), (value) => value - middle);
  const spread = euclideanNorm(off) / Math.sqrt(half);
  const isUsable = spread > 0 && Number.isFinite(spread);
  return Float64Array.from({ length: count }, (_, i) =>
    isUsable && i < half ? (off[i] as number) / spread : normalQuantile((i + 0.5) / count),
  );
}

/** Mean 0 and variance 1; warped instead where the values are all alike, too large, or have outliers that would flatten the rest. */
export function standardised(sorted: readonly number[]): Float64Array {
  const mean = sum(sorted) / sorted.length;
  const off = Float64Array.from(sorted, (value) => value - mean);
  const spread = euclideanNorm(off) / Math.sqrt(off.length);
  const betterHalf = (sorted[sorted.length >> 1] as number) - (sorted[0] as number);
  const isUsable = spread > 0 && Number.isFinite(spread) && spread < OUTLIER_RATIO * betterHalf;
  return isUsable ? off.map((value) => value / spread) : tamed(sorted);
}
