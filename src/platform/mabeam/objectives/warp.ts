/**
 * Values made tame for a Gaussian process: the better half keeps its distances, in units of its own spread; of the worse half only
 * the order counts (half-rank warping, Song et al. 2024). How terrible a terrible trial was says nothing about the good ones.
 */

import { euclideanNorm, normalQuantile } from "../../../engine/numeric/index.ts";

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
