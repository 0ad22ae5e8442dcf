/** `run … --workers K`: a run sharded across threads, and the automatic choice of their number. */

import { availableParallelism } from "node:os";
import { pluralize } from "../../engine/base/index.ts";
import { nodeCountOf, type Scenario } from "../../engine/world/scenario.ts";
import { breakEvenEvents, chooseShards } from "../../engine/world/shards/mode.ts";
import type { WorldOrder } from "../../engine/world/shards/order.ts";
import { lookAheadUs } from "../../engine/world/shards/placement.ts";
import { measureExchangeUs } from "../../host/mode-choice.ts";
import { openSpreadWorld } from "../../host/shards.ts";
import { measurePrefix } from "./prefix.ts";
import { startShardThread, THREADS } from "./threads.ts";

export interface SpreadReport {
  readonly hash: string;
  readonly events: number;
  readonly rounds: number;
  readonly wallMs: number;
}

/** Runs the whole world on `order.shards` threads. */
export async function runSpread(order: WorldOrder, untilUs: number): Promise<SpreadReport> {
  const world = await openSpreadWorld(order, startShardThread);
  try {
    const startedMs = performance.now();
    const figures = await world.advance(untilUs);
    const wallMs = performance.now() - startedMs;
    const events = figures.reduce((sum, shard) => sum + shard.events, 0);
    return { hash: await world.hash(), events, rounds: figures[0]?.rounds ?? 0, wallMs };
  } finally {
    world.end();
  }
}

export interface Choice {
  readonly shards: number;
  /** An explanation of the choice, with its measurements. */
  readonly why: string;
}

/** Length of the measured prefix, in windows. */
const PREFIX_WINDOWS = 300;

/** Runs a prefix of the world on one worker, measures what an exchange costs here, and decides. */
export async function chooseByPrefix(
  scenario: Scenario,
  order: Omit<WorldOrder, "shards">,
  untilUs: number,
): Promise<Choice> {
  const most = Math.min(availableParallelism(), nodeCountOf(scenario, order.parameters));
  if (most === 1) return { shards: 1, why: "one node or one core: one worker" };
  const prefix = measurePrefix(order, Math.min(untilUs, PREFIX_WINDOWS * lookAheadUs(scenario.link)));
  const figures = { ...prefix, exchangeUs: await measureExchangeUs(2, THREADS) };
  const shards = chooseShards(most, figures);
  const from = Math.ceil(breakEvenEvents(2, figures));
  const why = `${pluralize(Math.round(figures.eventsPerWindow), "event")} per window of ${figures.eventUs.toFixed(1)} µs each, an exchange takes ${figures.exchangeUs.toFixed(0)} µs: two workers break even at ${from}`;
  return { shards, why };
}
