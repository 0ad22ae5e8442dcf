/**
 * The rules with prices. All three give the units to the highest bids; they differ in what the winners pay, and therefore in
 * whether it pays to tell the truth.
 */

import { type Mechanism, worthOf } from "../mechanism.ts";
import { rank } from "./ranking.ts";

/** Each winner pays what it has bid: the first-price auction for several units. Who bids its true value gains nothing. */
export const payAsBid: Mechanism = (sale) => {
  const { units } = rank(sale);
  const awards = sale.demands.map((demand, bidder) => {
    const count = units[bidder] as number;
    return { units: count, payment: worthOf(demand, count) };
  });
  return { awards, price: null };
};

/**
 * Everybody pays the highest bid that was rejected, for each unit. With one unit per bidder that is truthful; who wants
 * several can lower the price of all its units by asking for fewer ("demand reduction", Ausubel and Cramton 2002).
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
 * Vickrey, Clarke and Groves: each winner pays what the others lose by its being there. That is the value of the bids
 * which would have won in the place of its own; the seller, who would rather keep a unit than sell it below the reserve, is
 * one of the others. No report but the true one ever gains, whatever the others say.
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
