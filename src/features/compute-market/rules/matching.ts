/** Two ways to match orders of one slot each: all at once at a uniform price, or one by one in an order book. */

import { EMPTY_BOOK, enter, match, type Order } from "../../../scenarios/ml/auctions/index.ts";
import type { Trade } from "./state.ts";

/**
 * A call market: the largest volume at which demand meets supply, at the middle of the range of prices that clear it.
 * Equal limits are served in order of arrival. Where nothing crosses there is no trade, and so no price.
 */
export function clearCall(orders: readonly Order[]): readonly Trade[] {
  const { bids, asks } = orders.reduce(enter, EMPTY_BOOK);
  const volume = bids.filter(({ price }, i) => price >= (asks[i]?.price ?? Number.POSITIVE_INFINITY)).length;
  const [lastBid, lastAsk] = [bids[volume - 1], asks[volume - 1]];
  if (lastBid === undefined || lastAsk === undefined) return [];
  const low = Math.max(lastAsk.price, bids[volume]?.price ?? 0);
  const high = Math.min(lastBid.price, asks[volume]?.price ?? Number.POSITIVE_INFINITY);
  const price = Math.floor((low + high) / 2);
  return bids.slice(0, volume).map((buy, i) => ({ buy, sell: asks[i] as Order, price }));
}

/** A continuous double auction: each order trades on arrival, at the price of the one that waited. */
export function matchContinuously(orders: readonly Order[]): readonly Trade[] {
  const trades: Trade[] = [];
  let book = EMPTY_BOOK;
  for (const order of orders) {
    const matched = match(book, order);
    book = matched.rest > 0 ? enter(matched.book, order) : matched.book;
    for (const { waiting } of matched.fills) {
      const [buy, sell] = order.side === "buy" ? [order, waiting] : [waiting, order];
      trades.push({ buy, sell, price: waiting.price });
    }
  }
  return trades;
}
