/** A dealer that quotes both sides of the resale market, and shifts its quotes against its inventory. */

import type { Order } from "../../auctions/index.ts";
import { BUGS, type Bugs } from "../names.ts";
import { balanceOf, MARKET_MAKER } from "./ledger.ts";
import type { Economy, Trade } from "./state.ts";

export type Quote = Pick<Order, "trader" | "side" | "price">;

export const INVENTORY_MAX = 4;
const HALF_SPREAD = 0.15;
/** For each slot that it holds more or less than half of the maximum. */
const SKEW = 0.1;

export function makerQuotes(economy: Economy, bugs: Bugs): readonly Quote[] {
  const { inventory, price } = economy.maker;
  if (price === 0) return [];
  const middle = price * (1 + SKEW * (INVENTORY_MAX / 2 - inventory));
  const [bid, ask] = [Math.floor(middle * (1 - HALF_SPREAD)), Math.ceil(middle * (1 + HALF_SPREAD))];
  const quotes: Quote[] = [];
  if (inventory < INVENTORY_MAX && bid >= 1 && bid <= balanceOf(economy, MARKET_MAKER))
    quotes.push({ trader: MARKET_MAKER, side: "buy", price: bid });
  if (inventory > 0 || bugs.includes(BUGS.sellsShort))
    quotes.push({ trader: MARKET_MAKER, side: "sell", price: ask });
  return quotes;
}

/** Moves its estimate halfway to the price of the last trade. */
export function observeTrades(maker: Economy["maker"], trades: readonly Trade[]): Economy["maker"] {
  const last = trades.at(-1)?.price;
  if (last === undefined) return maker;
  return { ...maker, price: maker.price === 0 ? last : Math.round((maker.price + last) / 2) };
}
