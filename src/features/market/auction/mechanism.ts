/**
 * The contract of a mechanism: a rule that turns what bidders report into who gets how many units and what each pays.
 *
 * Invariants, which the conformance suite holds every mechanism to
 * - No more units are sold than there are, and nobody gets more than it asked for.
 * - Who gets nothing pays nothing; nobody pays more than it reported its units to be worth.
 * - The answer depends on the sale alone. Among equals, whoever came first is served first.
 */

import { type PackageBid, worthOfHours } from "./package.ts";

/** What a bidder reports its first, second, … unit to be worth to it, in whole credits; never rising. */
export type Demand = readonly number[];

export type Sale = {
  readonly supply: number;
  /** No unit is sold for less. Rules without prices do not ask for it. */
  readonly reserve: number;
  /** In the order in which they arrived. */
  readonly demands: readonly Demand[];
};

export type Award = { readonly units: number; readonly payment: number };

export type Outcome = {
  /** One for each demand, in the same order. */
  readonly awards: readonly Award[];
  /** What every unit costs; null where there is no such price, or nothing was sold. */
  readonly price: number | null;
};

export type Mechanism = (sale: Sale) => Outcome;

/** A demand, or packages where units differ. */
export type Bid = Demand | PackageBid;

export function isPackages(bid: Bid): bid is PackageBid {
  return typeof bid[0] === "object";
}

/** Credits its first so many units are worth, by this demand; of a bid for packages `units` says which. */
export function worthOf(demand: Bid, units: number): number {
  if (isPackages(demand)) return worthOfHours(demand, units);
  let sum = 0;
  for (let i = 0; i < units; i++) sum += demand[i] ?? 0;
  return sum;
}

/** Whether something that came from outside is a demand: whole credits from 1 on, never rising, not too many. */
export function isDemand(value: unknown, unitsMax: number): value is Demand {
  if (!Array.isArray(value) || value.length > unitsMax) return false;
  return value.every((credits: unknown, i) => {
    const before: number = i === 0 ? Number.MAX_SAFE_INTEGER : value[i - 1];
    return Number.isSafeInteger(credits) && (credits as number) >= 1 && (credits as number) <= before;
  });
}

/** As much of a demand as the credits would cover if every unit cost all it is said to be worth. */
export function affordable(demand: Demand, credits: number): Demand {
  let left = credits;
  let units = 0;
  for (const value of demand) {
    if (value > left) break;
    left -= value;
    units++;
  }
  return units === demand.length ? demand : demand.slice(0, units);
}
