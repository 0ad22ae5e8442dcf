/** Runs one sampler on one objective and records the regret after each trial. */

import { createPrng } from "#beam/base/index.ts";
import { sample } from "#beam/numeric/index.ts";
import type { Objective } from "./objective.ts";
import type { Sampler } from "./sampler.ts";
import { anywhere } from "./simple-samplers.ts";
import { type Point, pointAt } from "./space.ts";
import type { Place, Trial } from "./trial.ts";

export interface Found {
  /** After each trial, the noise-free value of the best point so far minus the optimum. Infinity until a trial is complete. */
  readonly regret: readonly number[];
  readonly best: Point;
  readonly trials: readonly Trial[];
}

/**
 * Deterministic for a given sampler, objective, seed and number of trials. Each trial has its own random stream and
 * evaluates the objective once.
 */
export function search(objective: Objective, sampler: Sampler, trials: number, seed: number): Found {
  const { space, optimum, value, id, noise = 0 } = objective;
  const log: Trial[] = [];
  const regret: number[] = [];
  let least = Number.POSITIVE_INFINITY;
  let best: Point = {};
  let bestValue = Number.POSITIVE_INFINITY;
  for (let trial = 0; trial < trials; trial++) {
    const place = sampler.suggest(space, log, createPrng("search", id, sampler.id, seed, trial), trials);
    const point = pointAt(space, place);
    const exact = value(point);
    const result = exact + (noise === 0 ? 0 : noise * noiseOf(seed, trial));
    if (Number.isFinite(result)) {
      log.push({ place, state: "complete", value: result });
      if (result < least) [least, best, bestValue] = [result, point, exact];
    } else log.push({ place, state: "fail", value: null, isInfeasible: true });
    regret.push(bestValue - optimum);
  }
  return { regret, best, trials: log };
}

/** Prepares one call of a sampler with a history of random trials, so that the call can be timed. */
export function suggestAfter(
  objective: Objective,
  sampler: Sampler,
  trials: number,
): (asked: number) => Place {
  const { space, value, id } = objective;
  const log = Array.from({ length: trials }, (_, trial): Trial => {
    const place = anywhere(space.length, createPrng("known", id, trial));
    return { place, state: "complete", value: value(pointAt(space, place)) };
  });
  return (asked) => sampler.suggest(space, log, createPrng("asked", id, asked));
}

/** The noise is the same for every sampler (common random numbers), which keeps comparisons fair. */
function noiseOf(seed: number, trial: number): number {
  return sample({ kind: "normal", mean: 0, deviation: 1 }, createPrng("noise", seed, trial));
}
