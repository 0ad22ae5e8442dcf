/** Measures the speed-up of two workers over one on the large world, and the load per window at which they break even. */

import { measurePrefix } from "../../../cli/workers/prefix.ts";
import { THREADS } from "../../../cli/workers/threads.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import { breakEvenEvents } from "../../../engine/world/shards/mode.ts";
import type { WorldOrder } from "../../../engine/world/shards/order.ts";
import { measureExchangeUs } from "../../../host/mode-choice.ts";
import { isCalm } from "../bench/neighbours.ts";
import { measurePair, undisturbed } from "../measuring/pairs.ts";
import { medianOf, quartilesOf } from "../measuring/statistics.ts";
import { type LegSample, openTimedWorld } from "./measure.ts";

export interface SpeedPlan {
  readonly nodes: number;
  readonly parameters: Parameters;
  readonly shards: number;
  /** Virtual time to measure. */
  readonly untilUs: number;
}

/** The same stretch of the run on one worker and on several. */
export interface Leg {
  readonly alone: LegSample;
  readonly spread: LegSample;
}

export interface SpeedFigures {
  /** The legs included in the result. */
  readonly legs: readonly Leg[];
  /** The speed-up over one worker: the median over the legs, and their interquartile range. */
  readonly wallRatio: number;
  readonly wallRange: readonly [low: number, high: number];
  readonly cpuRatio: number | undefined;
  /** Legs left out because other programs used the machine. */
  readonly disturbed: number;
  /** False when other programs disturbed every leg, in which case all legs are used. */
  readonly isCalm: boolean;
  /** The virtual time at which both worlds were finally compared, and the hash there. */
  readonly reachedUs: number;
  readonly hash: string;
  readonly isEqual: boolean;
}

const WARM_US = 100_000;
/** Number of undisturbed legs to aim for. */
const LEGS = 10;
/** Legs are repeated until enough are undisturbed, but none starts after this time. */
const LATEST_MS = 30_000;

/**
 * Runs one world on one worker and on several, in alternating legs. Each pair of times covers the same events, and a leg
 * that other programs disturbed can be discarded.
 */
export async function measureSpeed(plan: SpeedPlan): Promise<SpeedFigures> {
  const order = orderOf(plan);
  const alone = await openTimedWorld({ ...order, shards: 1 });
  const spread = await openTimedWorld({ ...order, shards: plan.shards });
  try {
    let reachedUs = WARM_US;
    for (const world of [alone, spread]) await world.advance(reachedUs);
    const legs: Leg[] = [];
    const startedMs = performance.now();
    while (legs.filter(isCalmLeg).length < LEGS && performance.now() - startedMs < LATEST_MS) {
      reachedUs += Math.ceil(plan.untilUs / LEGS);
      const pair = await measurePair(
        legs.length,
        () => alone.advance(reachedUs),
        () => spread.advance(reachedUs),
      );
      legs.push({ alone: pair[0], spread: pair[1] });
    }
    const hashes = [await alone.hash(), await spread.hash()] as const;
    return { ...summaryOf(legs), reachedUs, hash: hashes[0], isEqual: hashes[0] === hashes[1] };
  } finally {
    alone.end();
    spread.end();
  }
}

function isCalmLeg({ alone, spread }: Leg): boolean {
  return isCalm(alone.others) && isCalm(spread.others);
}

function summaryOf(all: readonly Leg[]): Omit<SpeedFigures, "reachedUs" | "hash" | "isEqual"> {
  const { kept: legs, ...noise } = undisturbed(all, isCalmLeg);
  const [low, wallRatio, high] = quartilesOf(legs.map(({ alone, spread }) => alone.wallMs / spread.wallMs));
  const cpuRatios = legs.flatMap(({ alone, spread }) =>
    alone.cpuMs === undefined || spread.cpuMs === undefined ? [] : [alone.cpuMs / spread.cpuMs],
  );
  return {
    legs,
    wallRatio,
    wallRange: [low, high],
    cpuRatio: cpuRatios.length === 0 ? undefined : medianOf(cpuRatios),
    ...noise,
  };
}

/** Processes per node of the worlds that are compared, from quiet to busy: about 15 events per window for each. */
const LADDER = [1, 4, 16, 64];
const LADDER_SETTINGS = { farPercent: 20, wakeEveryMs: 200 };

export interface BreakEven {
  /** For worlds of increasing load: the events per window, and the speed-up over one worker. */
  readonly ladder: readonly { readonly eventsPerWindow: number; readonly wallRatio: number }[];
  /** Events per window at which the speed-up exceeds 1; undefined if it never does. */
  readonly measuredEvents: number | undefined;
  /** The break-even predicted from the costs of an event and an exchange, which `run --workers auto` uses. */
  readonly expectedEvents: number;
  readonly eventUs: number;
  readonly exchangeUs: number;
}

/** Runs worlds of rising load on one worker and on several. */
export async function measureBreakEven(plan: SpeedPlan): Promise<BreakEven> {
  const ladder: { eventsPerWindow: number; wallRatio: number }[] = [];
  for (const processes of LADDER) {
    const { legs, wallRatio } = await measureSpeed({
      ...plan,
      parameters: { ...LADDER_SETTINGS, processes },
    });
    const { events, rounds } = (legs[0] as Leg).alone;
    ladder.push({ eventsPerWindow: events / rounds, wallRatio });
  }
  const busiest = { ...plan, parameters: { ...LADDER_SETTINGS, processes: LADDER.at(-1) ?? 1 } };
  const { eventUs } = measurePrefix(orderOf(busiest), WARM_US + plan.untilUs);
  const exchangeUs = await measureExchangeUs(plan.shards, THREADS);
  const expectedEvents = breakEvenEvents(plan.shards, { eventUs, exchangeUs });
  return { ladder, measuredEvents: crossingOf(ladder), expectedEvents, eventUs, exchangeUs };
}

/** Events per window at which the speed-up crosses 1, interpolated linearly between two load levels. */
function crossingOf(ladder: BreakEven["ladder"]): number | undefined {
  for (const [i, upper] of ladder.entries()) {
    const lower = ladder[i - 1];
    if (upper.wallRatio < 1) continue;
    if (lower === undefined) return upper.eventsPerWindow;
    const share = (1 - lower.wallRatio) / (upper.wallRatio - lower.wallRatio);
    return lower.eventsPerWindow + share * (upper.eventsPerWindow - lower.eventsPerWindow);
  }
  return undefined;
}

function orderOf({ nodes, parameters }: SpeedPlan): Omit<WorldOrder, "shards"> {
  return {
    scenario: "thousand-nodes",
    nodes,
    seed: 1,
    parameters,
    resources: {},
    defects: [],
    inputs: [],
  };
}
