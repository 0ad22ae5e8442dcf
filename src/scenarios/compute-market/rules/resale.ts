/** The resale market. A few slots are granted free in turn, and whoever values one less than another agent sells it. */

import { sum } from "#beam/numeric/index.ts";
import { EMPTY_BOOK, enter, match, type Order, worthOf } from "../../auctions/index.ts";
import { BUGS, type Bugs } from "../names.ts";
import { MARKET_MAKER, tryPay } from "./ledger.ts";
import { makerQuotes, observeTrades, type Quote } from "./market-maker.ts";
import { type BidResult, type Economy, type Trade, updateTrader } from "./state.ts";

/** `held` counts the slots of this round, with the granted one. */
type Holder = BidResult & { readonly isGranted: boolean; readonly held: number };

function holdersOf({ auction: { results }, settings: { grants }, round }: Economy): readonly Holder[] {
  const names = results.map(({ agent }) => agent).sort();
  const granted = names.filter((_, i) => (i + round * grants) % names.length < grants);
  return results.map((result) => {
    const isGranted = granted.includes(result.agent);
    return { ...result, isGranted, held: result.units + Number(isGranted) };
  });
}

/** Limit prices follow from the agent's bids: for one more slot, and for giving up its last. */
function quotesOf({ agent: trader, bids, held, isGranted }: Holder): readonly Quote[] {
  const next = bids[held];
  return [
    ...(next === undefined ? [] : [{ trader, side: "buy", price: next } as const]),
    ...(isGranted ? [{ trader, side: "sell", price: (bids[held - 1] ?? 0) + 1 } as const] : []),
  ];
}

/** What a trader's trades add up to: slots bought less slots sold, and credits paid less credits received. */
function netOf(trades: readonly Trade[], trader: string): { readonly slots: number; readonly paid: number } {
  const sign = ({ buy, sell }: Trade): number =>
    Number(buy.trader === trader) - Number(sell.trader === trader);
  return { slots: sum(trades.map(sign)), paid: sum(trades.map((trade) => sign(trade) * trade.price)) };
}

function deliver(
  economy: Economy,
  { agent, values, units, held }: Holder,
  trades: readonly Trade[],
): Economy {
  const { slots, paid } = netOf(trades, agent);
  const issued = { ...economy, slotsIssued: economy.slotsIssued + held - units };
  return updateTrader(issued, agent, (trader) => ({
    slots: trader.slots + held - units + slots,
    surplus: trader.surplus + worthOf(values, held + slots) - worthOf(values, units) - paid,
  }));
}

export function runResale(before: Economy, bugs: Bugs): Economy {
  const rule = before.settings.exchange;
  const holders = holdersOf(before);
  const quotes = [...makerQuotes(before, bugs), ...holders.flatMap(quotesOf)];
  const orders = quotes.map((quote, id) => ({ ...quote, id, units: 1 }));
  const matched = rule === "call_market" ? clearCall(orders) : matchContinuously(orders);
  let economy = before;
  const trades: Trade[] = [];
  for (const trade of bugs.includes(BUGS.stopsAfterOneTrade) ? matched.slice(0, 1) : matched) {
    const paid = tryPay(economy, trade.buy.trader, trade.sell.trader, trade.price);
    if (paid !== undefined) trades.push(trade);
    economy = paid ?? economy;
  }
  const inventory = before.maker.inventory + netOf(trades, MARKET_MAKER).slots;
  const maker = observeTrades({ ...before.maker, inventory }, trades);
  const delivered = holders.reduce((next, holder) => deliver(next, holder, trades), economy);
  return { ...delivered, session: { rule, orders, trades }, maker };
}

// Two ways to match orders of one slot each: all at once at a uniform price, or one by one in an order book.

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
