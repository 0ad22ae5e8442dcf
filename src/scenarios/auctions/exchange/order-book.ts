/**
 * The order book of a continuous double auction: resting orders to buy and to sell.
 *
 * Invariants
 * - Price–time priority: the best price is served first, and at one price the oldest order. Both lists are sorted that way.
 * - The book is never crossed: the highest bid stays below the lowest ask, because crossing orders trade at once.
 * - A trade executes at the resting order's price.
 * - No trader trades with itself: its resting order is cancelled instead.
 */

export type Side = "buy" | "sell";

export type Order = {
  /** Increases with each order, so it gives time priority. */
  readonly id: number;
  readonly trader: string;
  readonly side: Side;
  /** The most to pay, or the least to get, for one unit. */
  readonly price: number;
  /** Still wanted or offered. */
  readonly units: number;
};

export type OrderBook = {
  /** Highest price first. */
  readonly bids: readonly Order[];
  /** Lowest price first. */
  readonly asks: readonly Order[];
};

/** The quantity that an incoming order has traded against one resting order. */
export type Fill = { readonly waiting: Order; readonly units: number };

export type Matched = { readonly fills: readonly Fill[]; readonly rest: number; readonly book: OrderBook };

export const EMPTY_BOOK: OrderBook = { bids: [], asks: [] };

/** Matches an order against the resting orders. Its remainder is not entered into the book. */
export function match({ bids, asks }: OrderBook, order: Order): Matched {
  const fills: Fill[] = [];
  const left: Order[] = [];
  let rest = order.units;
  for (const waiting of order.side === "buy" ? asks : bids) {
    if (rest === 0 || !meets(order, waiting)) left.push(waiting);
    else if (waiting.trader !== order.trader) {
      const units = Math.min(rest, waiting.units);
      fills.push({ waiting, units });
      rest -= units;
      if (units < waiting.units) left.push({ ...waiting, units: waiting.units - units });
    }
  }
  return { fills, rest, book: order.side === "buy" ? { bids, asks: left } : { bids: left, asks } };
}

/** Adds a resting order behind all others at its price. */
export function enter({ bids, asks }: OrderBook, order: Order): OrderBook {
  const queue = order.side === "buy" ? bids : asks;
  const before = queue.filter((waiting) => hasPriority(waiting, order));
  const next = [...before, order, ...queue.slice(before.length)];
  return order.side === "buy" ? { bids: next, asks } : { bids, asks: next };
}

/** Cancels one of this trader's orders. Returns the same book if the trader has no order with that id. */
export function cancel(book: OrderBook, trader: string, id: number): OrderBook {
  const stays = (order: Order) => order.id !== id || order.trader !== trader;
  const [bids, asks] = [book.bids.filter(stays), book.asks.filter(stays)];
  return bids.length + asks.length === book.bids.length + book.asks.length ? book : { bids, asks };
}

/** Whether the first of two orders of one side is served before the second. */
export function hasPriority(a: Order, b: Order): boolean {
  if (a.price !== b.price) return a.side === "buy" ? a.price > b.price : a.price < b.price;
  return a.id < b.id;
}

function meets(order: Order, waiting: Order): boolean {
  return order.side === "buy" ? waiting.price <= order.price : waiting.price >= order.price;
}
