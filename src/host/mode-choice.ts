/**
 * Measures whether a world runs faster on one worker or on several. The same stretch is played on one worker and on two,
 * alternately, and an exchange between two workers is timed separately. This gives the number of events per window above which
 * two workers are faster.
 *
 * Works on any page: workers exchange messages, no memory is shared.
 */

import { lowerMedian } from "../engine/numeric/index.ts";
import { breakEvenEvents, chooseShards } from "../engine/world/shards/mode.ts";
import type { WorldOrder } from "../engine/world/shards/order.ts";
import { openSpreadWorld, type ShardWorker, type SpreadWorld } from "./shards.ts";

export type ModeOrder = Omit<WorldOrder, "shards">;

export interface ModeMetrics {
  /** The best number of workers for this world, according to the measurements below. */
  readonly workers: number;
  /** Events of the whole world in a window, which is as long as the smallest delay between nodes. */
  readonly eventsPerWindow: number;
  readonly eventUs: number;
  /** Time that two workers need to exchange the messages of one window. */
  readonly exchangeUs: number;
  /** Events per window from which two workers are faster. */
  readonly breakEven: number;
  /** Wall time for the same stretch of the run: the median segment times the number of segments. */
  readonly aloneMs: number;
  readonly spreadMs: number;
  /** How much of the run was played. */
  readonly virtualUs: number;
  /** Whether both modes produced the same hash. */
  readonly isEqual: boolean;
}

export interface ModeHost {
  readonly startWorker: () => ShardWorker;
  readonly nowMs: () => number;
}

/** Warm-up in virtual time, during which the JIT compiles the code and clusters elect a leader. */
const WARM_US = 1_000_000;
const LEG_US = 250_000;
const LEGS_MAX = 16;
/** No new segment starts after this much wall time, because a world may be slow. */
const PATIENCE_MS = 6_000;

export async function measureModes(order: ModeOrder, host: ModeHost): Promise<ModeMetrics> {
  const exchangeUs = await measureExchangeUs(2, host);
  const worlds: SpreadWorld[] = [];
  try {
    const alone = await openSpreadWorld({ ...order, shards: 1 }, host.startWorker);
    worlds.push(alone);
    const spread = await openSpreadWorld({ ...order, shards: 2 }, host.startWorker);
    worlds.push(spread);
    const before = await alone.advance(WARM_US);
    await spread.advance(WARM_US);
    const times: { readonly aloneMs: number; readonly spreadMs: number; readonly busyMs: number }[] = [];
    let reachedUs = WARM_US;
    let after = before;
    const startedMs = host.nowMs();
    while (times.length < LEGS_MAX && host.nowMs() - startedMs < PATIENCE_MS) {
      reachedUs += LEG_US;
      const legMs = host.nowMs();
      after = await alone.advance(reachedUs);
      const turnMs = host.nowMs();
      await spread.advance(reachedUs);
      times.push({ aloneMs: turnMs - legMs, spreadMs: host.nowMs() - turnMs, busyMs: after[0]?.busyMs ?? 0 });
    }
    const events = Math.max(1, (after[0]?.events ?? 0) - (before[0]?.events ?? 0));
    const rounds = Math.max(1, (after[0]?.rounds ?? 0) - (before[0]?.rounds ?? 0));
    const eventUs = (1_000 * times.reduce((sum, { busyMs }) => sum + busyMs, 0)) / events;
    const figures = { eventsPerWindow: events / rounds, eventUs, exchangeUs };
    return {
      ...figures,
      workers: chooseShards(2, figures),
      breakEven: breakEvenEvents(2, figures),
      aloneMs: times.length * lowerMedian(times.map(({ aloneMs }) => aloneMs)),
      spreadMs: times.length * lowerMedian(times.map(({ spreadMs }) => spreadMs)),
      virtualUs: reachedUs - WARM_US,
      isEqual: (await alone.hash()) === (await spread.hash()),
    };
  } finally {
    for (const world of worlds) world.end();
  }
}

/** Segments are timed separately and the median is used, which discards outliers. */
const EXCHANGE_LEGS = 8;

/** Wall time of an almost empty window, in µs, which is the cost of the exchange alone. */
export async function measureExchangeUs(shards: number, { startWorker, nowMs }: ModeHost): Promise<number> {
  const parameters = { processes: 1, farPercent: 20, wakeEveryMs: 4 };
  const quiet = { scenario: "thousand-nodes", nodes: 2 * shards, seed: 1, parameters, resources: {} };
  const world = await openSpreadWorld({ ...quiet, defects: [], inputs: [], shards }, startWorker);
  try {
    const legsUs: number[] = [];
    let rounds = (await world.advance(LEG_US))[0]?.rounds ?? 0;
    for (let leg = 2; leg <= EXCHANGE_LEGS + 1; leg++) {
      const startedMs = nowMs();
      const after = (await world.advance(leg * LEG_US))[0]?.rounds ?? 0;
      legsUs.push(((nowMs() - startedMs) * 1_000) / Math.max(1, after - rounds));
      rounds = after;
    }
    return lowerMedian(legsUs);
  } finally {
    world.end();
  }
}
