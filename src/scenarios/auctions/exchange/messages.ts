/** Messages between traders and the exchange. */

import type { Term } from "#beam/kernel/index.ts";
import type { Order, Side } from "./order-book.ts";

/** A new order. Without a price it is a market order, which fills against the book and never rests. */
export type NewOrder = { readonly side: Side; readonly price: number | null; readonly units: number };

export type Letter = {
  readonly trader: string;
  /** Greater than the number of any earlier request of this trader. 0 only queries the current state. */
  readonly number: number;
  /** The ids of the trader's resting orders to cancel. */
  readonly cancels: readonly number[];
  readonly order: NewOrder | null;
};

/** What a trader has on the exchange. */
export type Account = {
  /** The number of the trader's latest executed request. */
  readonly letter: number;
  readonly credits: number;
  readonly units: number;
  /** The trader's resting orders. */
  readonly orders: readonly Order[];
};

/** The latest order as it is broadcast to traders: its bid or ask price, or its trade price if it was taken. */
export type Shout = { readonly side: Side; readonly price: number; readonly isTaken: boolean };

export type Tick = {
  readonly bid: number | null;
  readonly ask: number | null;
  readonly shout: Shout | null;
  readonly account: Account;
};

/** The letter in a message `["letter", letter]`; undefined when there is none. */
export function letterIn(message: Term): Letter | undefined {
  if (!Array.isArray(message) || message[0] !== "letter") return undefined;
  const letter = message[1] as Partial<Letter> | null | undefined;
  if (typeof letter !== "object" || letter === null) return undefined;
  const isOrder = letter.order === null || isNewOrder(letter.order);
  return isOrder && isCount(letter.number, 0) && Array.isArray(letter.cancels)
    ? (letter as Letter)
    : undefined;
}

function isNewOrder(order: NewOrder | undefined): boolean {
  if (order === undefined || (order.side !== "buy" && order.side !== "sell")) return false;
  return (order.price === null || isCount(order.price, 1)) && isCount(order.units, 1);
}

function isCount(value: unknown, least: number): boolean {
  return Number.isSafeInteger(value) && (value as number) >= least;
}
