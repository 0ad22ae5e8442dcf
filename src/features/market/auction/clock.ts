/**
 * Auctions that run over time: the auctioneer calls prices, and bidders say how many units they would take at each.
 *
 * - english: the price rises until no more is wanted than there is
 * - dutch: the price falls, and whoever takes a unit first has it
 *
 * Both find out, price by price, a part of each bidder's demand: the part that matters. So they are settled by a sealed
 * mechanism on what was said: the ascending one by the uniform price, the descending one by what each unit was taken for.
 *
 * Invariants
 * - A bidder is never held to more than it has said at a price that was called.
 * - An ascending price ends at the last one at which too much was wanted, as the highest rejected bid would have it.
 */

import type { Demand, Sale } from "./mechanism.ts";

export type ClockKind = "english" | "dutch";

/** What was found out about a bidder. */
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
  /** Who answered last comes last. */
  readonly heard: readonly Heard[];
  /** Prices called so far and the units wanted at each, the running one left out. */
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

/** An answer to the price that runs; one to an earlier price comes too late, and a second one to the same changes nothing. */
export function hear(clock: Clock, bidder: string, atPrice: number, wanted: number): Clock {
  const before = clock.heard.find((one) => one.bidder === bidder);
  if (atPrice !== clock.price || before?.atPrice === atPrice) return clock;
  const others = clock.heard.filter((one) => one !== before);
  const now: Heard = { bidder, atPrice, ...said(clock, before, wanted) };
  return { ...clock, heard: [...others, now] };
}

/** While the price rises nobody may want more than before; while it falls, nobody gives a unit back. */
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

/** The time for answers is over: the clock with its next price, or `isOver`. */
export function turn(clock: Clock): { readonly clock: Clock; readonly isOver: boolean } {
  const { kind, supply, reserve, step, price } = clock;
  const wanted = clock.heard.reduce(
    // Who falls silent while the price rises has left; what was taken while it fell stays taken.
    (sum, one) => sum + (kind === "dutch" || one.atPrice === price ? one.wanted : 0),
    0,
  );
  const path = [...clock.path, { price, wanted }];
  const next = kind === "english" ? price + step : price - step;
  const isOver = kind === "english" ? wanted <= supply : wanted >= supply || next < reserve;
  return { clock: { ...clock, path, price: isOver ? price : next }, isOver };
}

/** What was said, as sealed bids; `bidders` in the same order as the demands. */
export function saleOf({ supply, reserve, heard }: Clock): Sale & { readonly bidders: readonly string[] } {
  return {
    supply,
    reserve,
    demands: heard.map(({ demand }) => demand),
    bidders: heard.map(({ bidder }) => bidder),
  };
}
