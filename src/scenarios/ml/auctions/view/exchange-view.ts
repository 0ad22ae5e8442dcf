/** The part of the market view that shows an exchange. While its engine is down, the book is shown as it was left. */

import { eventsFrom } from "../../../../analysis/run/event-index.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { nodeName } from "../../../../engine/base/index.ts";
import { eventsNamed } from "../../../../engine/world/domain-log.ts";
import {
  MATCHING_ENGINE,
  type Order,
  PERIOD_US as TRADING_PERIOD_US,
  STRATEGIES as TRADING_STRATEGIES,
} from "../exchange/index.ts";
import { type ExchangeReading, exchangeFigures, readExchange } from "../readings/exchange.ts";
import type { ExchangeAssigns, PriceLevel, TraderRow } from "./market-assigns.ts";

/** Longer than a period, so that the picture always has the prices before and after new jobs. */
const WINDOW_US = 20_000_000;

export function exchangeViewer(): (run: Run) => ExchangeAssigns | null {
  let last: ExchangeReading | undefined;
  return (run) => {
    last = readExchange(run.world.nodes, last);
    return last === undefined ? null : exchangeOf(last, run);
  };
}

function exchangeOf(reading: ExchangeReading, run: Run): ExchangeAssigns {
  const { clearing, seats, pid } = reading;
  const { book } = clearing;
  const figures = exchangeFigures(reading);
  return {
    target: `n1:${MATCHING_ENGINE}`,
    pid,
    bids: levelsOf(book.bids),
    asks: levelsOf(book.asks),
    ...historyOf(run, figures?.competitivePrice),
    competitivePrice: figures?.competitivePrice ?? null,
    gainShare: figures?.gainShare ?? null,
    gap: gapIn(run, Math.floor(run.world.nowUs / TRADING_PERIOD_US), figures?.competitivePrice),
    finished: finishedPeriod(run),
    order: seats.map(({ name }) => name),
    traders: Object.fromEntries(seats.map((seat) => [seat.name, traderOf(reading, seat)])),
    strategies: TRADING_STRATEGIES,
  };
}

const RECENT_TRADES = 10;

function gapIn({ domain }: Run, period: number, equilibrium: number | undefined): number | null {
  const trades = eventsNamed(eventsFrom(domain, period * TRADING_PERIOD_US), "exchange.traded")
    .filter(({ atUs }) => atUs < (period + 1) * TRADING_PERIOD_US)
    .slice(-RECENT_TRADES);
  if (trades.length === 0 || equilibrium === undefined) return null;
  return trades.reduce((sum, { data }) => sum + Math.abs(data.price - equilibrium), 0) / trades.length;
}

function finishedPeriod(run: Run): ExchangeAssigns["finished"] {
  const period = Math.floor(run.world.nowUs / TRADING_PERIOD_US) - 1;
  const endUs = (period + 1) * TRADING_PERIOD_US;
  const charts = run.samples.findLast(({ atUs }) => atUs < endUs)?.charts;
  const gainShare = charts?.["gains"]?.["gained ÷ possible"];
  if (gainShare === undefined) return null;
  const gap = gapIn(run, period, charts?.["price"]?.["competitive"]);
  const hasChanged = eventsNamed(eventsFrom(run.domain, endUs), "exchange.strategy_changed").length > 0;
  return gap === null || hasChanged ? null : { endUs, gainShare, gap };
}

type History = Pick<ExchangeAssigns, "fromUs" | "toUs" | "trades" | "equilibria" | "changesUs">;

function historyOf({ world: { nowUs }, domain, samples }: Run, priceNow: number | undefined): History {
  const fromUs = Math.max(0, nowUs - WINDOW_US);
  const periodOf = (us: number): number => Math.floor(us / TRADING_PERIOD_US);
  // The equilibrium follows from the jobs, so it holds for a whole period.
  const priceIn = (period: number): number | undefined =>
    period === periodOf(nowUs)
      ? priceNow
      : samples.findLast(({ atUs }) => periodOf(atUs) === period)?.charts["price"]?.["competitive"];
  const periods = Array.from(
    { length: periodOf(nowUs) - periodOf(fromUs) + 1 },
    (_, i) => periodOf(fromUs) + i,
  );
  const prices = new Map(periods.map((period) => [period, priceIn(period)]));
  const events = eventsFrom(domain, fromUs);
  const switched = eventsNamed(events, "exchange.strategy_changed").at(-1);
  return {
    fromUs,
    toUs: fromUs + WINDOW_US,
    trades: eventsNamed(events, "exchange.traded").map(({ atUs, data }) => ({
      ...{ id: data.trade, atUs, price: data.price },
      equilibrium: prices.get(periodOf(atUs)) ?? null,
    })),
    equilibria: periods.flatMap((period) => {
      const [price, startUs] = [prices.get(period), period * TRADING_PERIOD_US];
      const span = { fromUs: Math.max(fromUs, startUs), toUs: Math.min(nowUs, startUs + TRADING_PERIOD_US) };
      return price === undefined ? [] : { ...span, price };
    }),
    changesUs: [
      ...periods.slice(1).map((period) => ({ atUs: period * TRADING_PERIOD_US, text: "new jobs" })),
      ...(switched
        ? [
            {
              atUs: switched.atUs,
              text: switched.data.strategy === "zip" ? "traders adapt" : "random quotes",
            },
          ]
        : []),
    ],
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
    target: `${nodeName(node)}:${name}`,
    strategy: trader?.strategy ?? null,
    units: clearing.units.accounts[name] ?? 0,
    credits: clearing.credits.accounts[name] ?? 0,
    gained: trader?.gainedSoFar ?? null,
  };
}
