/** One search of one objective by one sampler, and what it had found after each trial. */

import { createPrng } from "../../../engine/base/index.ts";
import { sample } from "../../../engine/numeric/index.ts";
import type { Objective } from "./objective.ts";
import type { Sampler } from "./sampler.ts";
import { anywhere } from "./simple-samplers.ts";
import { type Point, pointAt } from "./space.ts";
import type { Place, Trial } from "./trial.ts";

export interface Found {
  /** True value of the place that looked best so far minus the optimum, after each trial; Infinity until one is complete. */
  readonly regret: readonly number[];
  readonly best: Point;
  readonly trials: readonly Trial[];
}

/**
 * The same sampler, objective, seed and number of trials always find the same. Each trial has a stream of its own, and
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

/** A question to a sampler that knows so many trials by chance; what it costs can be measured by asking. */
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

/** The same for every sampler, so that they are compared under the same luck. */
function noiseOf(seed: number, trial: number): number {
  return sample({ kind: "normal", mean: 0, deviation: 1 }, createPrng("noise", seed, trial));
}
