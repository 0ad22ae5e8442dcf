/**
 * Mechanisms with payments. All three give the units to the highest bids; they differ in what the winners pay, and therefore in
 * whether truthful bidding is best.
 */

import { type Mechanism, type Sale, worthOf } from "../mechanism.ts";

/** Each winner pays its bid: the multi-unit first-price auction. A bidder that bids its true value gains nothing. */
export const payAsBid: Mechanism = (sale) => {
  const { units } = rank(sale);
  const awards = sale.demands.map((demand, bidder) => {
    const count = units[bidder] as number;
    return { units: count, payment: worthOf(demand, count) };
  });
  return { awards, price: null };
};

/**
 * Every unit costs the highest rejected bid. With one unit per bidder this is truthful; a bidder that wants several can lower
 * the price of all its units by asking for fewer ("demand reduction", Ausubel and Cramton 2002).
 */
export const uniformPrice: Mechanism = (sale) => {
  const { won, lost, units } = rank(sale);
  const price = lost[0]?.value ?? sale.reserve;
  return {
    awards: units.map((count) => ({ units: count, payment: count * price })),
    price: won.length === 0 ? null : price,
  };
};

/**
 * Vickrey, Clarke and Groves: each winner pays the loss that it causes the others, which is the value of the bids that would
 * have won in its place. The seller counts as one of the others and values each unit at the reserve price. No misreport
 * ever gains, whatever the others bid.
 */
export const vcg: Mechanism = (sale) => {
  const { lost, units } = rank(sale);
  const awards = units.map((count, bidder) => {
    const displaced = lost.filter((bid) => bid.bidder !== bidder).slice(0, count);
    const kept = (count - displaced.length) * sale.reserve;
    return { units: count, payment: displaced.reduce((sum, { value }) => sum + value, kept) };
  });
  return { awards, price: null };
};

type UnitBid = { readonly bidder: number; readonly value: number };

type Ranking = {
  /** Highest first. */
  readonly won: readonly UnitBid[];
  readonly lost: readonly UnitBid[];
  /** Units won, by bidder. */
  readonly units: readonly number[];
};

/**
 * The allocation that all priced mechanisms share: each unit demanded is a separate bid, and the highest bids win.
 *
 * A bidder's values never increase, so its better units always rank before its worse ones. This greedy allocation therefore
 * maximises welfare.
 */
function rank({ supply, reserve, demands }: Sale): Ranking {
  const bids = demands.flatMap((demand, bidder) =>
    demand.filter((value) => value >= reserve).map((value): UnitBid => ({ bidder, value })),
  );
  bids.sort((a, b) => b.value - a.value || a.bidder - b.bidder);
  const units = new Array<number>(demands.length).fill(0);
  const won = bids.slice(0, supply);
  for (const { bidder } of won) units[bidder] = (units[bidder] ?? 0) + 1;
  return { won, lost: bids.slice(supply), units };
}
