/** The economy's figures for each second of a run, for Measure, and for `run --summary`. The summary's field names are a public format. */

import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import { totalOf } from "../../auctions/index.ts";
import { balanceOf, ENDOWMENT, FEES, MARKET_MAKER } from "../rules/ledger.ts";
import { forecastOf, poolOf } from "../rules/predictions.ts";
import type { ByAgent, Economy, Outcome } from "../rules/state.ts";
import { type Prices, pricesOf, readEconomy, readTraders, type TraderReading } from "./economy.ts";
import { type IncentiveReading, readIncentives } from "./incentives.ts";

export interface EconomySample extends Prices, Pick<Economy, "round" | "auction"> {
  readonly agents: ByAgent<Pick<TraderReading, "accuracy" | "reputation">>;
}

export function takeEconomySample(nodes: readonly Node[]): EconomySample | null {
  const economy = readEconomy(nodes);
  if (economy === undefined) return null;
  const agents = readTraders(nodes, economy).map(({ agent, accuracy, reputation }) => [
    agent,
    { accuracy, reputation },
  ]);
  const { round, auction } = economy;
  return { ...pricesOf(economy), round, auction, agents: Object.fromEntries(agents) };
}

export function economyResults(nodes: readonly Node[]): readonly RunResult[] {
  const economy = readEconomy(nodes);
  const { auctionPrice = null, efficiency = null } = economy ? pricesOf(economy) : {};
  return [
    {
      id: "economy/price",
      title: "Auction price per slot",
      unit: "credits",
      kind: "final",
      value: auctionPrice,
    },
    {
      id: "economy/efficiency",
      title: "Efficiency of the auction",
      unit: "%",
      kind: "final",
      better: "higher",
      value: efficiency === null ? null : 100 * efficiency,
    },
    {
      id: "economy/models_sold",
      title: "Models sold",
      unit: "",
      kind: "total",
      value: economy?.sales ?? null,
    },
  ];
}

export interface PredictionReading {
  readonly proposal: number;
  readonly question: string;
  readonly bets: number;
  readonly forecast: number | null;
  readonly outcome: Outcome | "open";
  readonly pool: number;
  readonly paidOut: number | null;
}

export interface EconomySummary extends Prices, Pick<Economy, "procurement"> {
  readonly rounds: number;
  readonly rules: Pick<Economy["settings"], "auction" | "exchange" | "procurement">;
  /** The sum of all accounts. */
  readonly money: number;
  readonly fees: number;
  readonly modelsSold: number;
  readonly agents: readonly TraderReading[];
  readonly marketMaker: { readonly inventory: number; readonly cashGain: number };
  readonly predictions: readonly PredictionReading[];
  readonly incentives: readonly IncentiveReading[];
}

export function summarizeEconomy(nodes: readonly Node[]): EconomySummary | null {
  const economy = readEconomy(nodes);
  if (economy === undefined) return null;
  const { auction, exchange, procurement } = economy.settings;
  return {
    rounds: economy.round,
    rules: { auction, exchange, procurement },
    ...pricesOf(economy),
    money: totalOf(economy.ledger.accounts),
    fees: balanceOf(economy, FEES),
    modelsSold: economy.sales,
    agents: readTraders(nodes, economy),
    marketMaker: {
      inventory: economy.maker.inventory,
      cashGain: balanceOf(economy, MARKET_MAKER) - ENDOWMENT,
    },
    procurement: economy.procurement,
    predictions: economy.predictions.map((market) => {
      const { proposal, question, bets, resolved } = market;
      const paidOut = resolved === null ? null : sum(resolved.payouts);
      const outcome = resolved?.outcome ?? "open";
      return {
        proposal,
        question,
        bets: bets.length,
        forecast: forecastOf(market),
        outcome,
        pool: poolOf(bets),
        paidOut,
      };
    }),
    incentives: readIncentives(economy),
  };
}
