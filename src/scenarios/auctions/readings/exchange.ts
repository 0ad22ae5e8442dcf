/**
 * Reads an exchange: its order book and its traders' true values. From those it derives the equilibrium price and the available
 * surplus, which no trader knows.
 */

import type { Node } from "#beam/kernel/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import { optimalWelfare, worthOf } from "../auction/index.ts";
import {
  type Clearing,
  type EngineState,
  gainOf,
  MATCHING_ENGINE,
  readEngine,
  readTrader,
  type TraderState,
} from "../exchange/index.ts";

export interface ExchangeReading extends EngineState {
  /** The matching engine's pid; null while it is down. */
  readonly pid: string | null;
  /** In the configured order. Traders that are down are omitted. */
  readonly traders: readonly TraderReading[];
}

export interface TraderReading extends TraderState {
  readonly pid: string;
  /** The trader's gain from trading, including the current period, in credits. */
  readonly gainedSoFar: number;
}

export interface ExchangeFigures {
  /** Credits; halfway between the last job that would run and the first that would not. */
  readonly competitivePrice: number;
  /** The gains from trade since the jobs changed, as a fraction of the maximum possible (Smith 1962). */
  readonly gainShare: number;
}

/** Undefined in a world without an exchange. While its matching engine is down, the book is taken from `before`. */
export function readExchange(nodes: readonly Node[], before?: EngineState): ExchangeReading | undefined {
  const engine = nodes
    .map((node) => processAt(node, MATCHING_ENGINE))
    .find((process) => process !== undefined);
  const state = (engine === undefined ? undefined : readEngine(engine)) ?? before;
  if (state === undefined) return undefined;
  const { seats, clearing } = state;
  const traders = seats.flatMap((seat) => readAt(nodes[seat.node], seat.name, clearing) ?? []);
  return { seats, clearing, pid: engine?.pid.toString() ?? null, traders };
}

function readAt(
  node: Node | undefined,
  name: string,
  { units, credits }: Clearing,
): TraderReading | undefined {
  const process = node === undefined ? undefined : processAt(node, name);
  const state = process === undefined ? undefined : readTrader(process);
  if (process === undefined || state === undefined) return undefined;
  const { workload, gained } = state;
  const has = { units: units.accounts[name] ?? 0, credits: credits.accounts[name] ?? 0 };
  const gainedSoFar = gained + (workload === null ? 0 : gainOf(workload, has));
  return { ...state, pid: process.pid.toString(), gainedSoFar };
}

/** Over the traders that are up; undefined before they have jobs. */
export function exchangeFigures({ traders, clearing }: ExchangeReading): ExchangeFigures | undefined {
  const loads = traders.flatMap(({ name, workload }) =>
    workload === null ? [] : { ...workload, held: clearing.units.accounts[name] ?? 0 },
  );
  const jobs = loads.map((load) => load.jobs);
  const supply = loads.reduce((sum, { held }) => sum + held, 0);
  if (supply === 0) return undefined;
  const worth = (of: (load: (typeof loads)[number]) => number) =>
    loads.reduce((sum, load) => sum + worthOf(load.jobs, of(load)), 0);
  const before = worth(({ units }) => units);
  const possible = optimalWelfare(jobs, supply) - before;
  const ranked = jobs.flat().sort((a, b) => b - a);
  return {
    competitivePrice: ((ranked[supply - 1] ?? 0) + (ranked[supply] ?? 0)) / 2,
    gainShare: possible <= 0 ? 1 : (worth(({ held }) => held) - before) / possible,
  };
}

/** Mean price of a unit in the newest trades; undefined before the first one. */
export function tradedPrice({ tape }: Clearing): number | undefined {
  const units = tape.reduce((sum, trade) => sum + trade.units, 0);
  return units === 0 ? undefined : tape.reduce((sum, trade) => sum + trade.price * trade.units, 0) / units;
}
