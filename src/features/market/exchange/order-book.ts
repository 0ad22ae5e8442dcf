/**
 * The order book of a continuous double auction: offers to buy and to sell that wait for somebody who takes them.
 *
 * Invariants
 * - Price–time priority: the best price is served first, and at one price whoever came first. Both lists stand in that order.
 * - The book is never crossed: the highest bid stays below the lowest ask, because whatever meets is traded at once.
 * - A trade is made at the price of the order that waited.
 * - Nobody trades with itself: its own waiting order is withdrawn instead.
 */

export type Side = "buy" | "sell";

export type Order = {
  /** Rises with each order, and so tells who came first. */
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

/** A part of two orders that has met. */
export type Fill = { readonly waiting: Order; readonly units: number };

export type Matched = { readonly fills: readonly Fill[]; readonly rest: number; readonly book: OrderBook };

export const EMPTY_BOOK: OrderBook = { bids: [], asks: [] };

/** Trades an order against those that wait. What is left of it is not in the book yet. */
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

/** With an order that waits from now on, behind all of its price. */
export function enter({ bids, asks }: OrderBook, order: Order): OrderBook {
  const queue = order.side === "buy" ? bids : asks;
  const before = queue.filter((waiting) => hasPriority(waiting, order));
  const next = [...before, order, ...queue.slice(before.length)];
  return order.side === "buy" ? { bids: next, asks } : { bids, asks: next };
}

/** Without an order of this trader; the same book when it has none of that id. */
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
