/**
 * Welfare, efficiency and fairness, computed from the allocation alone, with no knowledge of the mechanism.
 *
 * `values` are the bidders' true values, whatever they have reported.
 */

import { type Award, type Bid, type Demand, isPackages, worthOf } from "./mechanism.ts";
import { bestAllocation } from "./mechanisms/package-rules.ts";
import type { PackageBid } from "./package.ts";

/** The total true value of the allocated units, in credits. */
export function welfare(values: readonly Bid[], units: readonly number[]): number {
  return values.reduce((sum, demand, bidder) => sum + worthOf(demand, units[bidder] ?? 0), 0);
}

/** The maximum welfare that this supply allows. */
export function optimalWelfare(values: readonly Bid[], supply: number): number {
  if (values.some(isPackages)) return bestAllocation(values as readonly PackageBid[]).worth;
  const all = (values as readonly Demand[]).flat().sort((a, b) => b - a);
  return worthOf(all, Math.min(supply, all.length));
}

/** Welfare as a share of the optimum: 1 is efficient. Where nothing can be gained, nothing is wasted. */
export function efficiency(values: readonly Bid[], units: readonly number[], supply: number): number {
  const best = optimalWelfare(values, supply);
  return best === 0 ? 1 : welfare(values, units) / best;
}

/** Jain's index of fairness: 1 when all get the same, 1/n when one of n gets everything (Jain, Chiu and Hawe 1984). */
export function jainIndex(shares: readonly number[]): number {
  let sum = 0;
  let squares = 0;
  for (const share of shares) {
    sum += share;
    squares += share * share;
  }
  return squares === 0 ? 1 : (sum * sum) / (shares.length * squares);
}

export function revenue(awards: readonly Award[]): number {
  return awards.reduce((sum, { payment }) => sum + payment, 0);
}
