/**
 * Clearing: the traders' accounts, and the effect of each request on them. The exchange holds all credits and units, so delivery
 * and payment are one step. A request is atomic: its cancellations first, then its new order.
 *
 * Invariants
 * - Credits and units move, and are never made or lost; nobody is overdrawn.
 * - An order counts as far as its trader's account covers it beside all its other orders.
 */

import { assert } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { type Accounts, type Book, openBook, post } from "../auction/index.ts";
import { JUMPS_QUEUE, MISSES_EQUAL_PRICE, SHORTS_SELLER } from "./bugs.ts";
import type { Letter, NewOrder } from "./messages.ts";
import { cancel, EMPTY_BOOK, enter, match, type Order, type OrderBook } from "./order-book.ts";

export type Trade = {
  readonly id: number;
  readonly atUs: number;
  readonly price: number;
  readonly units: number;
  readonly buyer: string;
  readonly seller: string;
  /** The id of the resting order. */
  readonly waitingId: number;
};

export type Clearing = {
  readonly book: OrderBook;
  readonly credits: Book;
  readonly units: Book;
  /** Id of the newest order. */
  readonly orderId: number;
  /** The number of each trader's latest request. */
  readonly letters: Accounts;
  /** The newest trades, the newest last. */
  readonly tape: readonly Trade[];
};

/** The parts of the process context that clearing needs. */
export type Desk = Pick<Context, "now" | "hasDefect">;

const TAPE_LENGTH = 20;
/** No order may be for more units. */
const UNITS_MAX = 1_000;

export function openClearing(credits: Accounts, units: Accounts): Clearing {
  const letters = Object.fromEntries(Object.keys(credits).map((trader) => [trader, 0]));
  const [paid, held] = [openBook(credits), openBook(units)];
  return { book: EMPTY_BOOK, credits: paid, units: held, orderId: 0, letters, tape: [] };
}

export function carryOut(desk: Desk, before: Clearing, { trader, number, cancels, order }: Letter): Clearing {
  const book = cancels.reduce((left, id) => cancel(left, trader, id), before.book);
  const state = { ...before, book, letters: { ...before.letters, [trader]: number } };
  const covered = order === null ? undefined : coveredOrder(state, trader, order);
  return covered === undefined ? state : place(desk, state, covered, order?.price !== null);
}

/** The part of an order that the trader's free balance covers; undefined if there is none. */
function coveredOrder(state: Clearing, trader: string, { side, price, units }: NewOrder): Order | undefined {
  const free = freeOf(state, trader);
  const wanted = Math.min(units, UNITS_MAX);
  // A market order to buy has a limit as well: what its trader can pay for each unit.
  const limit = price ?? (side === "buy" ? Math.floor(free.credits / wanted) : 1);
  if (limit < 1) return undefined;
  const covered = Math.min(wanted, side === "buy" ? Math.floor(free.credits / limit) : free.units);
  return covered < 1 ? undefined : { id: state.orderId + 1, trader, side, price: limit, units: covered };
}

/** The credits and units of a trader that its resting orders have not reserved. */
export function freeOf({ book, credits, units }: Clearing, trader: string) {
  const own = (orders: readonly Order[]) => orders.filter((order) => order.trader === trader);
  const bound = own(book.bids).reduce((sum, { price, units }) => sum + price * units, 0);
  const offered = own(book.asks).reduce((sum, { units }) => sum + units, 0);
  return {
    credits: (credits.accounts[trader] ?? 0) - bound,
    units: (units.accounts[trader] ?? 0) - offered,
  };
}

function place(desk: Desk, before: Clearing, order: Order, mayWait: boolean): Clearing {
  const { fills, rest, book } = match(
    before.book,
    desk.hasDefect(MISSES_EQUAL_PRICE) ? stricter(order) : order,
  );
  let state: Clearing = { ...before, book, orderId: order.id };
  for (const { waiting, units } of fills) {
    const [buyer, seller] = order.side === "buy" ? [order, waiting] : [waiting, order];
    state = settle(desk, state, {
      id: state.credits.postedId + 1,
      atUs: desk.now(),
      price: waiting.price,
      units,
      buyer: buyer.trader,
      seller: seller.trader,
      waitingId: waiting.id,
    });
  }
  if (rest === 0 || !mayWait) return state;
  const waits = { ...order, units: rest };
  return { ...state, book: desk.hasDefect(JUMPS_QUEUE) ? enterFirst(book, waits) : enter(book, waits) };
}

/** Delivery against payment. */
function settle(desk: Desk, state: Clearing, trade: Trade): Clearing {
  const { id, price, units, buyer, seller } = trade;
  const paid = post(state.credits, { id, transfers: [{ from: buyer, to: seller, amount: price * units }] });
  const delivered = post(state.units, { id, transfers: [{ from: seller, to: buyer, amount: units }] });
  assert(paid.ok && delivered.ok, `both sides of trade ${id} are covered, so that it can be booked`);
  const credits = desk.hasDefect(SHORTS_SELLER) ? shorted(paid.value, seller) : paid.value;
  return { ...state, credits, units: delivered.value, tape: [...state.tape, trade].slice(-TAPE_LENGTH) };
}

function stricter(order: Order): Order {
  return { ...order, price: order.price + (order.side === "buy" ? -1 : 1) };
}

function enterFirst({ bids, asks }: OrderBook, order: Order): OrderBook {
  return order.side === "buy" ? { bids: [order, ...bids], asks } : { bids, asks: [order, ...asks] };
}

function shorted({ accounts, postedId }: Book, seller: string): Book {
  return { accounts: { ...accounts, [seller]: (accounts[seller] ?? 0) - 1 }, postedId };
}
