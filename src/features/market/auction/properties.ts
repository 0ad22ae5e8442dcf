/**
 * What can be said of an allocation, worked out from the allocation itself: nothing here is known of a mechanism in advance.
 *
 * `values` are what units are truly worth to each bidder, whatever it has reported.
 */

import {
  type Award,
  type Bid,
  type Demand,
  isPackages,
  type Mechanism,
  type Sale,
  worthOf,
} from "./mechanism.ts";
import { bestAllocation } from "./mechanisms/package-rules.ts";
import type { PackageBid } from "./package.ts";

/** Credits of value made with the units as they were given. */
export function welfare(values: readonly Bid[], units: readonly number[]): number {
  return values.reduce((sum, demand, bidder) => sum + worthOf(demand, units[bidder] ?? 0), 0);
}

/** The most that could have been made with so many units. */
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

/** What a bidder has of its award: the value of its units without what it paid for them. */
export function surplus(values: Demand, { units, payment }: Award): number {
  return worthOf(values, units) - payment;
}

/** What a bidder gains by reporting this instead of the truth, which is what stands in the sale. Below 0: it loses. */
export function gainFromReport(mechanism: Mechanism, sale: Sale, bidder: number, report: Demand): number {
  const truth = sale.demands[bidder] ?? [];
  const demands = sale.demands.map((demand, i) => (i === bidder ? report : demand));
  const surplusIn = (played: Sale): number =>
    surplus(truth, mechanism(played).awards[bidder] ?? { units: 0, payment: 0 });
  return surplusIn({ ...sale, demands }) - surplusIn(sale);
}
