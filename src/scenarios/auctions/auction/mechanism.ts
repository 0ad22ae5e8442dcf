/**
 * An auction mechanism: a rule that turns the bidders' reported values into an allocation and payments.
 *
 * Invariants, which the conformance suite checks for every mechanism
 * - No more units are sold than the supply, and no bidder gets more than it asked for.
 * - A bidder that gets nothing pays nothing, and none pays more than its reported value.
 * - The outcome depends only on the sale. Ties go to the earlier bid.
 */

import { type PackageBid, worthOfHours } from "./package.ts";

/** What a bidder reports its first, second, … unit to be worth to it, in whole credits; never rising. */
export type Demand = readonly number[];

export type Sale = {
  readonly supply: number;
  /** The reserve price. Mechanisms without payments ignore it. */
  readonly reserve: number;
  /** In the order in which they arrived. */
  readonly demands: readonly Demand[];
};

export type Award = { readonly units: number; readonly payment: number };

export type Outcome = {
  /** One for each demand, in the same order. */
  readonly awards: readonly Award[];
  /** The uniform price per unit; null if the mechanism has none or nothing was sold. */
  readonly price: number | null;
};

export type Mechanism = (sale: Sale) => Outcome;

/** A demand, or packages where units differ. */
export type Bid = Demand | PackageBid;

export function isPackages(bid: Bid): bid is PackageBid {
  return typeof bid[0] === "object";
}

/** The value in credits of the first `units` units. For a package bid, `units` is a set of hours. */
export function worthOf(demand: Bid, units: number): number {
  if (isPackages(demand)) return worthOfHours(demand, units);
  let sum = 0;
  for (let i = 0; i < units; i++) sum += demand[i] ?? 0;
  return sum;
}

/** Validates an untrusted demand: positive whole credits, never increasing, and at most `unitsMax` of them. */
export function isDemand(value: unknown, unitsMax: number): value is Demand {
  if (!Array.isArray(value) || value.length > unitsMax) return false;
  return value.every((credits: unknown, i) => {
    const before: number = i === 0 ? Number.MAX_SAFE_INTEGER : value[i - 1];
    return Number.isSafeInteger(credits) && (credits as number) >= 1 && (credits as number) <= before;
  });
}

/** The longest prefix of a demand that the credits would cover if every unit cost its full bid. */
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
