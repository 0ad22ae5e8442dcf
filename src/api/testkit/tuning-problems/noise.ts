/**
 * The spread of a problem's latencies. It is a table of equally likely multipliers, from which requests draw, so every true
 * statistic can be computed exactly.
 */

import { exp, normalQuantile, sum } from "#beam/numeric/index.ts";
import { type Draws, rounded } from "./draws.ts";
import { itemAt } from "./item-at.ts";

export interface Noise {
  readonly text: string;
  /** The standard deviation of the logarithm, without the outliers. */
  readonly sigma: number;
  /** Ascending, with a mean of 1. */
  readonly multipliers: readonly number[];
  /** `sums[n]` is the sum of the lowest n multipliers. */
  readonly sums: readonly number[];
  /** The mean of the multipliers' inverses. */
  readonly meanInverse: number;
}

const SIZE = 1_000;

/** Log-normal, and in a fifth of the problems with rare outliers that are many times as slow. */
export function drawNoise(draws: Draws): Noise {
  const sigma = draws.chance(0.1) ? 0 : rounded(draws.logBetween(0.05, 0.8), 2);
  const outliers = sigma > 0 && draws.chance(0.22) ? draws.whole(3, 30) : 0;
  const slowdown = draws.whole(4, 15);
  const logNormal = (length: number, median: number): number[] =>
    Array.from({ length }, (_, at) => median * exp(sigma * normalQuantile((at + 0.5) / length)));
  const drawn = [...logNormal(SIZE - outliers, 1), ...logNormal(outliers, slowdown)].sort((a, b) => a - b);
  const mean = sum(drawn) / SIZE;
  const multipliers = drawn.map((one) => one / mean);
  const sums = [0];
  for (const one of multipliers) sums.push(itemAt(sums, -1) + one);
  const meanInverse = sum(multipliers.map((one) => 1 / one)) / SIZE;
  const tail = outliers === 0 ? "" : ` with ${(100 * outliers) / SIZE}% outliers x${slowdown}`;
  return { text: sigma === 0 ? "no noise" : `noise ${sigma}${tail}`, sigma, multipliers, sums, meanInverse };
}

/** How many multipliers are at most `limit`. */
export function countUpTo({ multipliers }: Noise, limit: number): number {
  let [low, high] = [0, multipliers.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (itemAt(multipliers, middle) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A quantile of the lowest `count` multipliers. */
export function noiseQuantile({ multipliers }: Noise, p: number, count = multipliers.length): number {
  return itemAt(multipliers, Math.ceil(p * count) - 1);
}
