/**
 * Measures the speed-up of a multi-worker pool over a single worker, alternating the same seeds between them so that noise
 * affects both. Workers are reused, as in the page; start-up time is reported separately.
 */

import { planSeeds } from "#analysis/experiments/sweep.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import {
  createExperimentPool,
  type ExperimentPool,
  type StartExperimentWorker,
} from "#worker/experiment-pool.ts";
import { runSweep, searchSeeds } from "#worker/experiments.ts";
import { measurePairs, undisturbed } from "../measuring/pairs.ts";
import { quartilesOf } from "../measuring/statistics.ts";

/** The time that an experiment took. */
export interface Taken {
  readonly ms: number;
  /** CPU time of all threads, including the compiler and garbage collector; null if unavailable. */
  readonly cpuMs: number | null;
  /** Whether other programs left the machine alone, as far as one can tell. */
  readonly isCalm: boolean;
}

/** Starts a measurement. The returned function gives the time used since. */
export type Watch = () => () => Taken;

export interface PoolRound {
  readonly alone: Taken;
  readonly shared: Taken;
}

export interface PoolPlan {
  readonly scenario: string;
  readonly parameters?: Parameters;
  readonly seeds: number;
  readonly untilUs: number;
  /** Whether to measure a seed search that finds nothing, instead of trials over many seeds. */
  readonly isHunt: boolean;
  readonly workers: number;
  readonly rounds: number;
}

export interface PoolSpeed {
  /** The speed-up over one worker: the median of the undisturbed rounds, and their interquartile range. */
  readonly ratio: number;
  readonly range: readonly [low: number, high: number];
  /** The same for the very first experiment, in which workers start and compile. */
  readonly firstRatio: number;
  readonly rounds: readonly PoolRound[];
  /** Number of rounds discarded because other programs used the CPU. If all were disturbed, none is discarded. */
  readonly disturbed: number;
  readonly isCalm: boolean;
  /** Whether both pools came to the same outcomes. */
  readonly isEqual: boolean;
}

export async function measurePool(
  start: StartExperimentWorker,
  watch: Watch,
  plan: PoolPlan,
): Promise<PoolSpeed> {
  const alone = createExperimentPool(start, 1);
  const shared = createExperimentPool(start, plan.workers);
  const answers = new Set<string>();
  const time = async (pool: ExperimentPool): Promise<Taken> => {
    const taken = watch();
    answers.add(JSON.stringify(await work(pool, plan)));
    return taken();
  };
  try {
    const pairs = await measurePairs(
      1 + plan.rounds,
      () => time(alone),
      () => time(shared),
    );
    const [first, ...rounds] = pairs.map(([alone, shared]): PoolRound => ({ alone, shared }));
    return { ...summaryOf(rounds), firstRatio: ratioOf(first as PoolRound), isEqual: answers.size === 1 };
  } finally {
    alone.rest();
    shared.rest();
  }
}

/** An experiment as the page makes it; what comes out does not depend on the pool. */
function work(pool: ExperimentPool, plan: PoolPlan): Promise<unknown> {
  const { scenario, parameters = {}, seeds, untilUs, isHunt } = plan;
  const run = { scenario, parameters, defects: [] };
  const ignore = (): void => undefined;
  if (isHunt) return searchSeeds(pool, { ...run, first: 1, count: seeds, checker: null }, ignore);
  const all = Array.from({ length: seeds }, (_, i) => i + 1);
  return runSweep(pool, planSeeds({ ...run, inputs: [], untilUs, seeds: all }), ignore);
}

function summaryOf(rounds: readonly PoolRound[]): Omit<PoolSpeed, "firstRatio" | "isEqual"> {
  const { kept, ...noise } = undisturbed(rounds, ({ alone, shared }) => alone.isCalm && shared.isCalm);
  const [low, ratio, high] = quartilesOf(kept.map(ratioOf));
  return { ratio, range: [low, high], rounds, ...noise };
}

function ratioOf({ alone, shared }: PoolRound): number {
  return alone.ms / shared.ms;
}
