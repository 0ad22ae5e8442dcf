/**
 * Clock auctions: the auctioneer calls prices, and bidders say how many units they would take at each.
 *
 * - english: the price rises until demand no longer exceeds supply
 * - dutch: the price falls, and each unit goes to the first bidder that accepts
 *
 * Both reveal the part of each bidder's demand that decides the outcome, so a sealed-bid mechanism settles them on the answers:
 * uniform price for the ascending auction, and pay-as-bid for the descending one.
 *
 * Invariants
 * - A bidder is never bound to more than it accepted at a called price.
 * - An ascending auction clears at the last price with excess demand, which corresponds to the highest rejected bid.
 */

import type { Demand, Sale } from "./mechanism.ts";

export type ClockKind = "english" | "dutch";

/** The demand that a bidder has revealed so far. */
type Heard = {
  readonly bidder: string;
  /** The price of its newest answer. */
  readonly atPrice: number;
  /** Units it would take at that price. */
  readonly wanted: number;
  readonly demand: Demand;
};

export type Clock = {
  readonly kind: ClockKind;
  readonly supply: number;
  readonly reserve: number;
  /** Credits from one price to the next. */
  readonly step: number;
  readonly price: number;
  /** Ordered by each bidder's latest answer. */
  readonly heard: readonly Heard[];
  /** The earlier prices and the demand at each, without the current price. */
  readonly path: readonly PricePoint[];
};

export type PricePoint = { readonly price: number; readonly wanted: number };

export type ClockPlan = Pick<Clock, "kind" | "supply" | "reserve" | "step"> & {
  /** The price a descending clock begins with. */
  readonly top: number;
};

export function openClock({ kind, supply, reserve, step, top }: ClockPlan): Clock {
  return { kind, supply, reserve, step, price: kind === "english" ? reserve : top, heard: [], path: [] };
}

/** Records an answer to the current price. Answers to earlier prices and repeated answers are ignored. */
export function hear(clock: Clock, bidder: string, atPrice: number, wanted: number): Clock {
  const before = clock.heard.find((one) => one.bidder === bidder);
  if (atPrice !== clock.price || before?.atPrice === atPrice) return clock;
  const others = clock.heard.filter((one) => one !== before);
  const now: Heard = { bidder, atPrice, ...said(clock, before, wanted) };
  return { ...clock, heard: [...others, now] };
}

/** The activity rule: demand cannot grow as the price rises, and units taken as it falls cannot be returned. */
function said({ kind, price }: Clock, before: Heard | undefined, wanted: number) {
  const demand = before?.demand ?? [];
  if (kind === "english") {
    const held = Math.min(wanted, before?.wanted ?? wanted);
    const raised = Array.from({ length: Math.max(held, demand.length) }, (_, i) =>
      i < held ? price : (demand[i] as number),
    );
    return { wanted: held, demand: raised };
  }
  const taken = Math.max(wanted, demand.length);
  return { wanted: taken, demand: [...demand, ...new Array<number>(taken - demand.length).fill(price)] };
}

/** Closes the current price. Returns the clock at its next price, or `isOver`. */
export function turn(clock: Clock): { readonly clock: Clock; readonly isOver: boolean } {
  const { kind, supply, reserve, step, price } = clock;
  const wanted = clock.heard.reduce(
    // In an ascending auction a silent bidder has dropped out; in a descending one, units already taken still count.
    (sum, one) => sum + (kind === "dutch" || one.atPrice === price ? one.wanted : 0),
    0,
  );
  const path = [...clock.path, { price, wanted }];
  const next = kind === "english" ? price + step : price - step;
  const isOver = kind === "english" ? wanted <= supply : wanted >= supply || next < reserve;
  return { clock: { ...clock, path, price: isOver ? price : next }, isOver };
}

/** The answers as sealed bids. `bidders` is in the same order as the demands. */
export function saleOf({ supply, reserve, heard }: Clock): Sale & { readonly bidders: readonly string[] } {
  return {
    supply,
    reserve,
    demands: heard.map(({ demand }) => demand),
    bidders: heard.map(({ bidder }) => bidder),
  };
}
