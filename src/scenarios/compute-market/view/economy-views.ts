/** Reads the economy into the data of its three pages. */

import type { Run } from "#analysis/run/run.ts";
import { featureSample, readMetric } from "#mabeam/platform/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { shownSamples, timeOf } from "#worker/views/scenario-series.ts";
import { manifest } from "../manifest.ts";
import { STALLED_ROUNDS } from "../model/market-data.ts";
import { roundUsOf } from "../parameters.ts";
import { readEconomy } from "../readings/economy.ts";
import { type EconomySample, type EconomySummary, summarizeEconomy } from "../readings/summary.ts";
import { supplyOf } from "../rules/bundle-auction.ts";
import { MONEY_SUPPLY } from "../rules/ledger.ts";
import { tenderScore } from "../rules/procurement.ts";
import { REPUTATION_MIN } from "../rules/reputation.ts";
import type { Economy } from "../rules/state.ts";
import type { Lines, Progress, ShownAuction } from "./assigns.ts";

interface Reading {
  readonly run: Run;
  readonly economy: Economy;
  readonly summary: EconomySummary;
  readonly progress: Progress;
  readonly timeS: readonly number[];
  readonly samples: readonly (EconomySample | null)[];
}

function progressOf({ world }: Run, { round, closedUs, auction }: Economy): Progress {
  const idleUs = world.nowUs - closedUs;
  const isStalled = idleUs > STALLED_ROUNDS * roundUsOf(world.parameters);
  return {
    round,
    bidders: auction.results.length,
    stalledS: isStalled ? Math.floor(idleUs / 1_000_000) : null,
  };
}

/** Reads again only after a change of the economy or a new sample. */
function createRender<Data>(read: (reading: Reading) => Data): (run: Run) => { readonly data: Data | null } {
  let last: { readonly economy: Economy; readonly samples: number; readonly data: Data } | undefined;
  return (run) => {
    const economy = readEconomy(run.world.nodes);
    if (economy === undefined) return { data: null };
    if (last?.economy !== economy || last.samples !== run.samples.length) {
      const shown = shownSamples(run.samples);
      const samples = shown.map(({ custom }) =>
        featureSample<EconomySample | null>(custom, manifest.platformFeature.id),
      );
      const summary = summarizeEconomy(run.world.nodes) as EconomySummary;
      const data = read({
        run,
        economy,
        summary,
        progress: progressOf(run, economy),
        timeS: timeOf(shown),
        samples,
      });
      last = { economy, samples: run.samples.length, data };
    }
    return { data: last.data };
  };
}

function linesOf({ summary, samples }: Reading, figure: "accuracy" | "reputation", scale: number): Lines {
  const valueAt = (sample: EconomySample | null, agent: string): number | null => {
    const value = sample?.agents[agent]?.[figure] ?? null;
    return value === null ? null : Math.round(1_000 * value) / (1_000 / scale);
  };
  return Object.fromEntries(
    summary.agents.map(({ agent }) => [agent, samples.map((sample) => valueAt(sample, agent))]),
  );
}

function shownAuction({ economy, samples }: Reading): ShownAuction {
  const misreports = (agent: string): boolean => (economy.settings.bidPercent[agent] ?? 100) !== 100;
  const changed = [...samples, economy].findLast((one) =>
    one?.auction.results.some(({ agent, misreportGain }) => misreportGain !== 0 && misreports(agent)),
  );
  const { round, auction } = changed ?? economy;
  return { ...auction, round, supply: supplyOf(auction.supply) };
}

export function createComputeMarketView(): LiveView<"compute-market"> {
  const render = createRender((reading) => {
    const { run, economy, summary, progress, timeS } = reading;
    const { orders, trades } = economy.session;
    const isRegression = readMetric(run.world.nodes) !== "accuracy";
    return {
      ...{ progress, summary, timeS, isRegression },
      shown: shownAuction(reading),
      moneySupply: MONEY_SUPPLY,
      orders: orders
        .map((order) => {
          const trade = trades.find(({ buy, sell }) => buy.id === order.id || sell.id === order.id);
          return { ...order, filledAt: trade?.price ?? null };
        })
        .sort((a, b) => b.price - a.price),
      accuracy: linesOf(reading, "accuracy", isRegression ? 1 : 100),
    };
  });
  return { name: "compute-market", render };
}

export function createMarketplaceView(): LiveView<"marketplace"> {
  const render = createRender((reading) => {
    const { economy, summary, progress, timeS } = reading;
    const { listings, closed, procurement } = economy;
    const tenders = procurement?.tenders.map((tender) => {
      const paid = tender.agent === procurement.winner ? procurement.price : null;
      return { ...tender, score: tenderScore(procurement.rule, tender), paid };
    });
    return {
      ...{ progress, summary, timeS },
      gate: REPUTATION_MIN,
      listings: listings.toSorted((a, b) => a.loss - b.loss),
      contracts: closed.toReversed(),
      tenders: tenders?.sort((a, b) => b.score - a.score) ?? [],
      reputation: linesOf(reading, "reputation", 1),
    };
  });
  return { name: "marketplace", render };
}

export function createIncentivesView(): LiveView<"incentives"> {
  const render = createRender(({ economy, progress, summary }) => ({
    progress,
    agents: economy.auction.results.map(({ agent }) => agent).sort(),
    auction: economy.settings.auction,
    tradesModels: economy.sales > 0 || economy.listings.length > 0,
    mechanisms: summary.incentives,
  }));
  return { name: "incentives", render };
}
