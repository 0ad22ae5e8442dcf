/**
 * One round of a market, as plain data: the bids so far, and the outcome.
 *
 * Invariant: a bid counts only as far as the bidder's account covers it. So no payment can fail for lack of funds, which would
 * void the round for all bidders.
 *
 * An agent whose balance limits its bids is therefore not truthful, even under VCG.
 */

import type { Accounts } from "./book.ts";
import { type Clock, hear, openClock, type PricePoint, saleOf } from "./clock.ts";
import {
  type Award,
  affordable,
  type Bid,
  type Demand,
  isDemand,
  type Outcome,
  type Sale,
} from "./mechanism.ts";
import { sellPackages } from "./mechanisms/package-rules.ts";
import { affordablePackages, hoursIn, isPackageBid, type PackageBid } from "./package.ts";
import { isPackageRule, type PackageRule, type Rule } from "./rule-names.ts";
import { isClock, isFree, mechanismOf } from "./rules.ts";

/** The most units that a bidder may demand in one round. */
const UNITS_MAX = 1_000;
const PRICE_STEP = 2;

export type SealedBid = { readonly bidder: string; readonly demand: Bid };

export type Lot = { readonly supply: number; readonly reserve: number };

export type OpenRound = {
  readonly round: number;
  readonly rule: Rule;
  /** In order of arrival; empty in a clock auction. */
  readonly bids: readonly SealedBid[];
  readonly clock: Clock | null;
};

/** A finished round. Its lists are parallel, with bidders in the order of their bids. */
export type ClosedRound = Lot & {
  readonly round: number;
  readonly rule: Rule;
  readonly bidders: readonly string[];
  readonly demands: readonly Bid[];
  readonly awards: readonly Award[];
  readonly price: number | null;
  /** The prices that were called; empty where bids were sealed. */
  readonly path: readonly PricePoint[];
  /** Why the round is void; null if it was posted to the ledger. */
  readonly voidReason: string | null;
};

export function openRound(round: number, rule: Rule, { supply, reserve }: Lot, top: number): OpenRound {
  const clock = isClock(rule) ? openClock({ kind: rule, supply, reserve, step: PRICE_STEP, top }) : null;
  return { round, rule, bids: [], clock };
}

/** Adds a sealed bid. Only a bidder's first bid counts, and invalid bids are ignored. */
export function withBid(open: OpenRound, bidder: string, demand: unknown): OpenRound {
  const { round, rule, bids, clock } = open;
  const isBid = isPackageRule(rule) ? isPackageBid(demand) : isDemand(demand, UNITS_MAX);
  if (clock !== null || !isBid) return open;
  if (bids.some((bid) => bid.bidder === bidder)) return open;
  return { round, rule, bids: [...bids, { bidder, demand: demand as Bid }], clock };
}

/** Adds an answer to a called price. */
export function withAnswer(open: OpenRound, bidder: string, price: unknown, wanted: unknown): OpenRound {
  const { round, rule, bids, clock } = open;
  if (clock === null || !Number.isInteger(price) || !Number.isInteger(wanted)) return open;
  const units = Math.min(UNITS_MAX, Math.max(0, wanted as number));
  return { round, rule, bids, clock: hear(clock, bidder, price as number, units) };
}

export function closeRound(
  { round, rule, bids, clock }: OpenRound,
  lot: Lot,
  accounts: Accounts,
): ClosedRound {
  if (isPackageRule(rule)) return closePackages(round, rule, bids, { lot, accounts });
  const { bidders, demands } = said(bids, clock, lot);
  const counted = isFree(rule)
    ? demands
    : demands.map((demand, i) => affordable(demand, accounts[bidders[i] as string] ?? 0));
  const { awards, price }: Outcome = mechanismOf(rule)({ ...lot, demands: counted });
  const path = clock?.path ?? [];
  return { ...lot, round, rule, bidders, demands: counted, awards, price, path, voidReason: null };
}

function closePackages(
  round: number,
  rule: PackageRule,
  bids: readonly SealedBid[],
  { lot, accounts }: { readonly lot: Lot; readonly accounts: Accounts },
): ClosedRound {
  const bidders = bids.map(({ bidder }) => bidder);
  const demands = bids.map(({ bidder, demand }) =>
    affordablePackages(demand as PackageBid, accounts[bidder] ?? 0),
  );
  const awards = sellPackages(rule, demands);
  return { ...lot, round, rule, bidders, demands, awards, price: null, path: [], voidReason: null };
}

/** The number of units that each bidder won. In a package auction, it is the number of hours. */
export function unitsWon({ rule, awards }: Pick<ClosedRound, "rule" | "awards">): readonly number[] {
  return awards.map(({ units }) => (isPackageRule(rule) ? hoursIn(units) : units));
}

function said(
  bids: readonly SealedBid[],
  clock: Clock | null,
  { supply, reserve }: Lot,
): Sale & { readonly bidders: readonly string[] } {
  if (clock !== null) return saleOf(clock);
  return {
    supply,
    reserve,
    bidders: bids.map(({ bidder }) => bidder),
    demands: bids.map(({ demand }) => demand as Demand),
  };
}
