/**
 * One round of a market, as pure data: what was bid so far, and how it ends.
 *
 * Invariant: a bid counts as far as its bidder's account covers it. So no award can be refused for want of money, which would
 * take the round from everybody.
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

/** Nobody may ask for more units in one round. */
const UNITS_MAX = 1_000;
const PRICE_STEP = 2;

export type SealedBid = { readonly bidder: string; readonly demand: Bid };

export type Lot = { readonly supply: number; readonly reserve: number };

export type OpenRound = {
  readonly round: number;
  readonly rule: Rule;
  /** In the order in which they came; empty where prices are called. */
  readonly bids: readonly SealedBid[];
  readonly clock: Clock | null;
};

/** A round as it ended. The lists go together: bidders in the order of their bids. */
export type ClosedRound = Lot & {
  readonly round: number;
  readonly rule: Rule;
  readonly bidders: readonly string[];
  readonly demands: readonly Bid[];
  readonly awards: readonly Award[];
  readonly price: number | null;
  /** The prices that were called; empty where bids were sealed. */
  readonly path: readonly PricePoint[];
  /** Why it came to nothing; null when it was booked. */
  readonly voidReason: string | null;
};

export function openRound(round: number, rule: Rule, { supply, reserve }: Lot, top: number): OpenRound {
  const clock = isClock(rule) ? openClock({ kind: rule, supply, reserve, step: PRICE_STEP, top }) : null;
  return { round, rule, bids: [], clock };
}

/** With a sealed bid. The first one counts; what is no demand is not heard. */
export function withBid(open: OpenRound, bidder: string, demand: unknown): OpenRound {
  const { round, rule, bids, clock } = open;
  const isBid = isPackageRule(rule) ? isPackageBid(demand) : isDemand(demand, UNITS_MAX);
  if (clock !== null || !isBid) return open;
  if (bids.some((bid) => bid.bidder === bidder)) return open;
  return { round, rule, bids: [...bids, { bidder, demand: demand as Bid }], clock };
}

/** With an answer to a called price. */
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

/** How many units each bidder has got, also where it matters which. */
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
