/**
 * Finds and shrinks each seeded bug as the page does, and reports the script's size and the time taken. If a script stays long,
 * it tries the next failing seed.
 */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import {
  createExperimentPool,
  type ExperimentPool,
  type StartExperimentWorker,
} from "#worker/experiment-pool.ts";
import { searchSeeds, shrinkFound } from "#worker/experiments.ts";

export interface ShrunkBug {
  readonly id: string;
  /** The seed that violated the seeded bug's invariant; null if none did. */
  readonly seed: number | null;
  readonly huntMs: number;
  readonly shrinkMs: number;
  readonly inputs: number;
  readonly inputsShrunk: number;
  /** Number of runs used for shrinking, over all failing seeds. */
  readonly tries: number;
}

const SEEDS_MAX = 200;
/** If a shrunk script is longer than this, a later seed is tried, because some seeds reach a bug by a detour. */
export const INPUTS_MAX = 10;
/** How many failing seeds are shrunk at most. */
const STORIES_MAX = 4;

export async function shrinkSeededBugs(
  start: StartExperimentWorker,
  workers: number,
  seededBug: SeededBug,
): Promise<ShrunkBug> {
  const pool = createExperimentPool(start, workers);
  try {
    let best = await shrinkFirst(pool, seededBug, 1);
    let last = best;
    for (let story = 1; story < STORIES_MAX && best.inputsShrunk > INPUTS_MAX; story++) {
      last = await shrinkFirst(pool, seededBug, (last.seed as number) + 1);
      const { id, seed, huntMs, shrinkMs, tries } = last;
      const times = { huntMs: best.huntMs + huntMs, shrinkMs: best.shrinkMs + shrinkMs };
      const isShorter = seed !== null && last.inputsShrunk < best.inputsShrunk;
      best = { ...(isShorter ? last : best), id, ...times, tries: best.tries + tries };
      if (seed === null) break;
    }
    return best;
  } finally {
    pool.rest();
  }
}

/** Finds the first seed from `first` on that violates the seeded bug's invariant, and shrinks it. */
async function shrinkFirst(
  pool: ExperimentPool,
  { id, scenario, checker }: SeededBug,
  first: number,
): Promise<ShrunkBug> {
  const ignore = (): void => undefined;
  const defects = [id];
  const startedMs = performance.now();
  const plan = { scenario, defects, checker, parameters: {}, first, count: SEEDS_MAX };
  const hunted = await searchSeeds(pool, plan, ignore);
  if (!hunted.ok) throw new Error(hunted.error);
  const { found } = hunted.value;
  // As in the page: a new experiment ends what is still under way.
  pool.cancel();
  const foundMs = performance.now();
  const huntMs = foundMs - startedMs;
  if (found === null) return { id, seed: null, huntMs, shrinkMs: 0, inputs: 0, inputsShrunk: 0, tries: 0 };
  const shrunk = await shrinkFound(pool, { scenario, defects, found }, ignore);
  if (!shrunk.ok) throw new Error(shrunk.error);
  const { inputs, tries } = shrunk.value;
  const counts = { inputs: found.inputs.length, inputsShrunk: inputs.length, tries };
  return { id, seed: found.seed, huntMs, shrinkMs: performance.now() - foundMs, ...counts };
}
