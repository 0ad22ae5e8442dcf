/** The arithmetic of weighted voting: expertise, the fairness cap, and how unequal the weights are. */

import { ln, power, sum } from "../../../engine/numeric/index.ts";

/** Each from 0 to 1. */
export type ExpertiseFactors = {
  readonly accuracy: number;
  readonly consistency: number;
  readonly experience: number;
  readonly trackRecord: number;
};

/** Weights are whole numbers, so that a tally is exact. */
const UNITS_PER_WEIGHT = 1_000;

export function expertiseOf({ accuracy, consistency, experience, trackRecord }: ExpertiseFactors): number {
  return 0.3 * accuracy + 0.2 * consistency + 0.3 * experience + 0.2 * trackRecord;
}

/** Grows faster than expertise, in steps. */
export function weightOf(expertise: number): number {
  const factor = expertise >= 0.6 ? 1.5 : expertise >= 0.4 ? 1.2 : 1;
  const weight = expertise >= 0.8 ? 2 * power(expertise, 0.7) : factor * expertise;
  return Math.round(UNITS_PER_WEIGHT * Math.max(0.1, weight));
}

/**
 * Lowers the largest weights until none is more than `capPercent` of the new total. Lowering one shrinks the total,
 * which can push the next over the cap. Where even equal shares exceed the cap, all weights become equal.
 */
export function capWeights(weights: readonly number[], capPercent: number): readonly number[] {
  const largestFirst = weights.toSorted((a, b) => b - a);
  let rest = sum(weights);
  for (const [capped, weight] of largestFirst.entries()) {
    if (capped * capPercent >= 100) break;
    const limit = Math.floor((capPercent * rest) / (100 - capped * capPercent));
    if (weight <= limit) return weights.map((one) => Math.min(one, limit));
    rest -= weight;
  }
  return weights.map(() => largestFirst.at(-1) ?? 1);
}

/** 0 when all weights are equal, and near 1 when one agent has them all. */
export function giniOf(weights: readonly number[]): number {
  const count = weights.length;
  const ranked = weights.toSorted((a, b) => a - b).map((weight, rank) => (2 * rank + 1 - count) * weight);
  return sum(ranked) / (count * sum(weights));
}

/** Shannon entropy of the shares: log₂ n when they are equal. */
export function entropyBitsOf(weights: readonly number[]): number {
  const total = sum(weights);
  return sum(weights.map((weight) => (weight / total) * ln(total / weight))) / Math.LN2;
}
