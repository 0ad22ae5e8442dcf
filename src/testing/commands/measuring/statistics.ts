/** The statistics of all benchmarks. Values may be infinite, as for a request that failed. Of no values, each gives NaN. */

import { mean } from "#beam/numeric/index.ts";

/** The nearest-rank quantile, which is always one of the values. */
export function quantileOf(values: readonly number[], share: number): number {
  const sorted = Float64Array.from(values).sort();
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? Number.NaN;
}

/** The middle value, or the mean of the two in the middle. */
export function medianOf(values: readonly number[]): number {
  const sorted = Float64Array.from(values).sort();
  return ((sorted[(sorted.length - 1) >> 1] ?? Number.NaN) + (sorted[sorted.length >> 1] ?? Number.NaN)) / 2;
}

export function highestOf(values: readonly number[]): number {
  return quantileOf(values, 1);
}

export function quartilesOf(values: readonly number[]): readonly [low: number, median: number, high: number] {
  return [quantileOf(values, 0.25), medianOf(values), quantileOf(values, 0.75)];
}

/** A median with the lowest and the highest value. */
export interface Spread {
  readonly median: number;
  readonly low: number;
  readonly high: number;
}

export function spreadOf(values: readonly number[]): Spread {
  return { median: medianOf(values), low: quantileOf(values, 0), high: highestOf(values) };
}

/** The mean of ratios: twice as fast here and half as fast there make 1. */
export function geometricMean(ratios: readonly number[]): number {
  return Math.exp(mean(ratios.map(Math.log)));
}
