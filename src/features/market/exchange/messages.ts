/** Messages between traders and the exchange. */

import type { Term } from "../../../engine/kernel/index.ts";
import type { Order, Side } from "./order-book.ts";

/** A new order. Without a price it is a market order: it takes what is there, and does not wait. */
export type NewOrder = { readonly side: Side; readonly price: number | null; readonly units: number };

export type Letter = {
  readonly trader: string;
  /** Greater than those of its letters before. 0: it only wants to know how things stand. */
  readonly number: number;
  /** Ids of its orders that shall not wait any longer. */
  readonly cancels: readonly number[];
  readonly order: NewOrder | null;
};

/** What a trader has on the exchange. */
export type Account = {
  /** Number of its newest letter that was carried out. */
  readonly letter: number;
  readonly credits: number;
  readonly units: number;
  /** Its orders that wait. */
  readonly orders: readonly Order[];
};

/** The newest order as everybody hears of it: what it asked or offered, or what it was traded at. */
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
