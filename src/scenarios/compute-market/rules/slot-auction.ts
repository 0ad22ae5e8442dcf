/** The auction of training slots: its outcome under each rule, and how that is booked. */

import {
  type ClockKind,
  type Demand,
  hear,
  isClock,
  mechanismOf,
  openClock,
  type Sale,
  saleOf,
  turn,
  worthOf,
} from "../../auctions/index.ts";
import { earn } from "../incentives/accounts.ts";
import { BUGS, type Bugs } from "../names.ts";
import { sellBundles, supplyOf } from "./bundle-auction.ts";
import { TREASURY, tryPay } from "./ledger.ts";
import { type BidResult, type Economy, type PricedBid, type Trader, updateTrader } from "./state.ts";

export const SLOTS_PER_BID = 2;
const RESERVE_PRICE = 1;
const CLOCK_STEPS = 50;
/** More than an agent can hold unused. */
const ECHO_SLOTS_KEPT = 16;

type Bidder = Pick<BidResult, "values" | "bids" | "bundles">;
type Won = Omit<PricedBid, "misreportGain">;

export type Lot = Omit<Economy["auction"], "results"> & {
  /** In the order of arrival. */
  readonly bidders: readonly Bidder[];
};

/** What an agent bids if it scales its values by a percentage. */
export function scaleBids(values: Demand, percent: number): Demand {
  return values.map((value) => Math.floor((value * percent) / 100)).filter((bid) => bid >= RESERVE_PRICE);
}

/** Tâtonnement with a step that halves: the lowest price at which demand does not exceed supply. */
export function clearingPrice(demands: readonly Demand[], supply: number): number {
  const values = demands.flat();
  let [low, high] = [RESERVE_PRICE, Math.max(0, ...values) + 1];
  while (low < high) {
    const price = Math.floor((low + high) / 2);
    if (values.filter((value) => value >= price).length > supply) low = price + 1;
    else high = price;
  }
  return low;
}

export function valueWon({ values }: Pick<Bidder, "values">, { units, bundle }: Won): number {
  return bundle?.value ?? worthOf(values, units);
}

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

function sell({ rule, supply, bidders }: Lot, bugs: Bugs): readonly Won[] {
  if (rule !== "combinatorial") {
    const sale = { supply, reserve: RESERVE_PRICE, demands: bidders.map(({ bids }) => bids) };
    return mechanismOf(rule)(isClock(rule) ? runClock(rule, sale) : sale).awards;
  }
  const onSale = bugs.includes(BUGS.ignoresDataSupply) ? { slots: supply, data: supply } : supplyOf(supply);
  const bids = bidders.map(({ bundles = [] }) => bundles);
  return sellBundles(bids, onSale, RESERVE_PRICE).map(({ bundle, payment }) =>
    bundle === null ? { units: 0, payment } : { units: bundle.slots, payment, bundle },
  );
}

function awardsOf(lot: Lot, bugs: Bugs): readonly Won[] {
  return sell(lot, bugs).map((won) => (lot.isFree ? { ...won, payment: 0 } : won));
}

function isTruthful({ values, bids, bundles = [] }: Bidder): boolean {
  return values.join() === bids.join() && bundles.every(({ value, bid }) => value === bid);
}

function truthfully({ values, bundles = [] }: Bidder): Bidder {
  return { values, bids: values, bundles: bundles.map((bundle) => ({ ...bundle, bid: bundle.value })) };
}

/** One result for each bidder. The auction is run again for each one that misreported, with its true values. */
export function priceAuction(lot: Lot, bugs: Bugs): readonly PricedBid[] {
  const { bidders } = lot;
  const awards = awardsOf(lot, bugs);
  return bidders.map((bidder, i) => {
    const award = awards[i] as Won;
    const truthful = isTruthful(bidder)
      ? award
      : (awardsOf({ ...lot, bidders: bidders.with(i, truthfully(bidder)) }, bugs)[i] as Won);
    const surplusOf = (won: Won): number => valueWon(bidder, won) - won.payment;
    const misreportGain = surplusOf(award) - surplusOf(truthful);
    const isOvercharged = bugs.includes(BUGS.chargesTopBid);
    const payment = isOvercharged
      ? award.units * Math.max(0, ...bidders.flatMap(({ bids }) => bids))
      : award.payment;
    return { ...award, payment, misreportGain };
  });
}

/** A bundle's slots that have no data are its last. */
function echoSlotsAfter({ slots, echoSlots }: Trader, { bundle }: Won): readonly number[] {
  if (bundle === undefined) return echoSlots;
  const added = Array.from({ length: bundle.slots - bundle.data }, (_, i) => slots + bundle.data + i + 1);
  return [...echoSlots, ...added].slice(-ECHO_SLOTS_KEPT);
}

/** A winner gets its slots in the step in which it pays, or not at all. */
export function bookAuction(before: Economy, auction: Economy["auction"]): Economy {
  let economy = before;
  const results: BidResult[] = [];
  for (const priced of auction.results) {
    const paid = tryPay(economy, priced.agent, TREASURY, priced.payment);
    const { bundle: _unpaid, ...bid } = priced;
    const result = paid === undefined ? { ...bid, units: 0, payment: 0, misreportGain: 0 } : priced;
    results.push(result);
    const { agent, units, payment } = result;
    const value = valueWon(result, result);
    const issued = { ...(paid ?? economy), slotsIssued: economy.slotsIssued + units };
    economy = updateTrader(earn(issued, "vcg", agent, { credits: -payment, value }), agent, (trader) => ({
      slots: trader.slots + units,
      echoSlots: echoSlotsAfter(trader, result),
      surplus: trader.surplus + value - payment,
      misreportGain: trader.misreportGain + result.misreportGain,
    }));
  }
  return { ...economy, auction: { ...auction, results } };
}
