/** The part of the market view that shows an exchange. While its engine is down, the book is shown as it was left. */

import type { Run } from "../../../../analysis/run/run.ts";
import {
  MATCHING_ENGINE,
  type Order,
  PERIOD_US as TRADING_PERIOD_US,
  STRATEGIES as TRADING_STRATEGIES,
} from "../exchange/index.ts";
import { type ExchangeReading, exchangeFigures, readExchange } from "../readings/exchange.ts";
import type { ExchangeAssigns, PriceLevel, TraderRow } from "./market-assigns.ts";

/** Few enough to be read as they scroll by. */
const TRADES_SHOWN = 8;

export function exchangeViewer(): (run: Run) => ExchangeAssigns | null {
  let last: ExchangeReading | undefined;
  return (run) => {
    last = readExchange(run.world.nodes, last);
    return last === undefined ? null : exchangeOf(last, run.world.nowUs);
  };
}

function exchangeOf(reading: ExchangeReading, nowUs: number): ExchangeAssigns {
  const { clearing, traders, seats, pid } = reading;
  const { book, tape, orderId, credits } = clearing;
  const figures = exchangeFigures(reading);
  return {
    target: `n1:${MATCHING_ENGINE}`,
    pid,
    bids: levelsOf(book.bids),
    asks: levelsOf(book.asks),
    trades: tape.slice(-TRADES_SHOWN).reverse(),
    orderCount: orderId,
    tradeCount: credits.postedId,
    unanswered: traders.filter(({ letter }) => letter !== null).length,
    competitivePrice: figures?.competitivePrice ?? null,
    gainShare: figures?.gainShare ?? null,
    newJobsInS: Math.ceil((TRADING_PERIOD_US - (nowUs % TRADING_PERIOD_US)) / 1_000_000),
    order: seats.map(({ name }) => name),
    traders: Object.fromEntries(seats.map((seat) => [seat.name, traderOf(reading, seat)])),
    strategies: TRADING_STRATEGIES,
  };
}

/** Sums the orders at each price. */
function levelsOf(orders: readonly Order[]): readonly PriceLevel[] {
  const levels = new Map<number, number>();
  for (const { price, units } of orders) levels.set(price, (levels.get(price) ?? 0) + units);
  return Array.from(levels, ([price, units]) => ({ price, units }));
}

function traderOf(
  { clearing, traders }: ExchangeReading,
  { name, node }: ExchangeReading["seats"][number],
): TraderRow {
  const trader = traders.find((one) => one.name === name);
  return {
    name,
    pid: trader?.pid ?? null,
    target: `n${node + 1}:${name}`,
    strategy: trader?.strategy ?? null,
    units: clearing.units.accounts[name] ?? 0,
    credits: clearing.credits.accounts[name] ?? 0,
    gained: trader?.gainedSoFar ?? null,
  };
}
