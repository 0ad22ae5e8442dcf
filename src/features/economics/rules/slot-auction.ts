/** The auction of training slots: its outcome under each rule, and how that is booked. */

import {
  type Award,
  type ClockKind,
  type Demand,
  hear,
  isClock,
  mechanismOf,
  openClock,
  type Sale,
  saleOf,
  surplus,
  turn,
} from "../../market/index.ts";
import { BUGS, type Bugs, type RuleOf } from "../names.ts";
import { TREASURY, tryPay } from "./ledger.ts";
import { type BidResult, type Economy, type PricedBid, updateTrader } from "./state.ts";

export const SLOTS_PER_BID = 2;
export const RESERVE_PRICE = 1;
const CLOCK_STEPS = 50;

export type Lot = {
  readonly rule: RuleOf<"auction">;
  readonly supply: number;
  /** In the order of arrival. */
  readonly bidders: readonly { readonly values: Demand; readonly bids: Demand }[];
};

/** A proxy answers each price for its agent, so that a clock needs no round trip for each step. */
function runClock(kind: ClockKind, { supply, reserve, demands }: Sale): Sale {
  const top = Math.max(reserve, ...demands.flat());
  let clock = openClock({ kind, supply, reserve, top, step: Math.ceil(top / CLOCK_STEPS) });
  for (;;) {
    const { price } = clock;
    for (const [bidder, demand] of demands.entries())
      clock = hear(clock, `${bidder}`, price, demand.filter((bid) => bid >= price).length);
    const next = turn(clock);
    if (next.isOver) return saleOf(next.clock);
    clock = next.clock;
  }
}

function awardsOf({ rule, supply }: Lot, demands: readonly Demand[]): readonly Award[] {
  const sale = { supply, reserve: RESERVE_PRICE, demands };
  return mechanismOf(rule)(isClock(rule) ? runClock(rule, sale) : sale).awards;
}

/** One result for each bidder. The auction is run again for each one that misreported, with its true values. */
export function priceAuction(lot: Lot, bugs: Bugs): readonly PricedBid[] {
  const demands = lot.bidders.map(({ bids }) => bids);
  const awards = awardsOf(lot, demands);
  return lot.bidders.map(({ values, bids }, i) => {
    const award = awards[i] as Award;
    const isTruthful = values.length === bids.length && values.every((value, unit) => value === bids[unit]);
    const truthful = isTruthful ? award : (awardsOf(lot, demands.with(i, values))[i] as Award);
    const misreportGain = surplus(values, award) - surplus(values, truthful);
    const isOvercharged = bugs.includes(BUGS.chargesTopBid);
    const payment = isOvercharged ? award.units * Math.max(0, ...demands.flat()) : award.payment;
    return { units: award.units, payment, misreportGain };
  });
}

/** A winner gets its slots in the step in which it pays, or not at all. */
export function bookAuction(before: Economy, auction: Economy["auction"]): Economy {
  let economy = before;
  const results: BidResult[] = [];
  for (const priced of auction.results) {
    const paid = tryPay(economy, priced.agent, TREASURY, priced.payment);
    const result = paid === undefined ? { ...priced, units: 0, payment: 0, misreportGain: 0 } : priced;
    results.push(result);
    const issued = { ...(paid ?? economy), slotsIssued: economy.slotsIssued + result.units };
    economy = updateTrader(issued, result.agent, (trader) => ({
      slots: trader.slots + result.units,
      surplus: trader.surplus + surplus(result.values, result),
      misreportGain: trader.misreportGain + result.misreportGain,
    }));
  }
  return { ...economy, auction: { ...auction, results } };
}
