/**
 * The view of the market page: the latest round's bids and allocation, the agents, and the series over all rounds.
 *
 * A finished round never changes, so its assigns are computed once.
 */

import type { Run } from "../../../../analysis/run/run.ts";
import type { Sample } from "../../../../analysis/run/samples.ts";
import { nodeName } from "../../../../engine/base/index.ts";
import { sum } from "../../../../engine/numeric/index.ts";
import type { LiveView } from "../../../../host/live-view.ts";
import { scenarioSeries, shownSamples, timeOf } from "../../../../host/views/scenario-series.ts";
import { hoursWanted, isPackageRule, isPackages, rulesLike, unitsWon } from "../auction/index.ts";
import { figuresOf, type MarketReading, pricePath, readMarket } from "../readings/market.ts";
import { exchangeViewer } from "./exchange-view.ts";
import type { MarketAgentRow, MarketAssigns, MarketPath, MarketRound, UnitBid } from "./market-assigns.ts";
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
