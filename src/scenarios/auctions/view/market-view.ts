/**
 * The view of the market page: the latest round's bids and allocation, the agents, and the series over all rounds.
 *
 * A finished round never changes, so its assigns are computed once.
 */

import { eventsFrom } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { nodeName } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { eventsNamed } from "#beam/world/domain-log.ts";
import type { LiveView } from "#worker/live-view.ts";
import { scenarioSeries, shownSamples, timeOf } from "#worker/views/scenario-series.ts";
import { hoursWanted, isPackageRule, isPackages, rulesLike, unitsWon } from "../auction/index.ts";
import {
  MATCHING_ENGINE,
  type Order,
  PERIOD_US as TRADING_PERIOD_US,
  STRATEGIES as TRADING_STRATEGIES,
} from "../exchange/index.ts";
import { type ExchangeReading, exchangeFigures, readExchange } from "../readings/exchange.ts";
import { figuresOf, type MarketReading, pricePath, readMarket } from "../readings/market.ts";
import type {
  ExchangeAssigns,
  MarketAgentRow,
  MarketAssigns,
  MarketPath,
  MarketRound,
  PriceLevel,
  TraderRow,
  UnitBid,
} from "./market-assigns.ts";
import { bidsOf, salesOf, shaderIn, shadingOf, trueValues } from "./round-rows.ts";
import { type KnownRounds, totalOf } from "./round-total.ts";

type Curves = Pick<MarketAssigns, "timeS" | "series">;
type Closed = MarketReading["closed"];

const NO_PATH: MarketPath = { timeS: [], prices: [], wanted: [] };
const NO_ROUNDS = {
  rule: null,
  rules: [],
  target: "",
  order: [],
  agents: {},
  round: null,
  total: null,
  path: NO_PATH,
};

export function createMarketView(): LiveView<"market"> {
  let sampled: Sample | undefined;
  let curves: Curves = { timeS: [], series: {} };
  let closed: Closed = null;
  let bids: readonly UnitBid[] = [];
  let total: MarketAssigns["total"] = null;
  const known: KnownRounds = new WeakMap();
  const viewExchange = exchangeViewer();
  return {
    name: "market",
    render(run) {
      if (run.samples.at(-1) !== sampled) {
        sampled = run.samples.at(-1);
        curves = curvesOf(run);
      }
      const exchange = viewExchange(run);
      const market = readMarket(run.world.nodes);
      if (market === undefined) return { ...NO_ROUNDS, ...curves, exchange };
      const order = market.seats.map(({ name }) => name);
      if (market.closed !== closed) {
        closed = market.closed;
        bids = closed === null ? [] : bidsOf(trueValues(market, closed), closed, order);
        total = totalOf(run.world.nodes, market, known);
      }
      return {
        rule: market.rule,
        rules: rulesLike(market.rule),
        target: `${market.node}:${market.name}`,
        order,
        agents: Object.fromEntries(order.map((name) => [name, agentOf(market, name)])),
        round: closed === null ? null : roundOf(market, closed, bids),
        total,
        path: pathOf(market),
        ...curves,
        exchange,
      };
    },
  };
}

function curvesOf(run: Run): Curves {
  const shown = shownSamples(run.samples);
  return { timeS: timeOf(shown), series: scenarioSeries(run, shown) };
}

function agentOf({ agents, seats, closed, ledger }: MarketReading, name: string): MarketAgentRow {
  const node = nodeName(seats.find((seat) => seat.name === name)?.node ?? 0);
  const agent = agents.find((one) => one.name === name);
  const at = closed?.bidders.indexOf(name) ?? -1;
  const award = closed?.voidReason === null ? closed.awards[at] : undefined;
  const demand = closed?.demands[at];
  return {
    name,
    pid: agent?.pid ?? null,
    target: `${node}:${name}`,
    shadePercent: agent?.shadePercent ?? 0,
    balance: ledger?.book.accounts[name] ?? null,
    wanted: demand === undefined ? null : isPackages(demand) ? hoursWanted(demand) : demand.length,
    units: award === undefined || closed === null ? null : (unitsWon(closed)[at] ?? 0),
    payment: award?.payment ?? null,
    surplus: agent?.gains.surplus ?? null,
  };
}

function roundOf(market: MarketReading, closed: NonNullable<Closed>, bids: readonly UnitBid[]): MarketRound {
  const { round, rule, supply, awards, price, voidReason } = closed;
  const figures = figuresOf(market);
  const values = trueValues(market, closed);
  const isVoid = voidReason !== null;
  return {
    number: round,
    rule,
    supply,
    sold: isVoid ? 0 : sum(unitsWon(closed)),
    revenue: isVoid ? 0 : awards.reduce((sum, { payment }) => sum + payment, 0),
    price: isVoid ? null : price,
    voidReason,
    efficiency: figures?.efficiency ?? null,
    jainIndex: figures?.jainIndex ?? null,
    bids,
    shading: shadingOf(values, closed, shaderIn(market, values, closed)),
    sales: isPackageRule(rule)
      ? salesOf(
          values,
          closed,
          market.seats.map(({ name }) => name),
        )
      : null,
  };
}

function pathOf(market: MarketReading): MarketPath {
  const path = pricePath(market);
  if (path.length === 0) return NO_PATH;
  return {
    timeS: path.map(({ atUs }) => atUs / 1_000_000),
    prices: path.map(({ price }) => price),
    wanted: path.map(({ wanted }) => wanted),
  };
}

// The part of the market view that shows an exchange. While its engine is down, the book is shown as it was left.

/** Longer than a period, so that the picture always has the prices before and after new jobs. */
const WINDOW_US = 20_000_000;

function exchangeViewer(): (run: Run) => ExchangeAssigns | null {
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
