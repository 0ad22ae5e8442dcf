/**
 * Three baseline samplers.
 * - `random`: the reference that every other sampler must beat.
 * - `hill_climb`: the (1+1) evolution strategy with the one-fifth rule (Rechenberg 1973), restarted when stuck.
 * - `halving`: the cross-entropy method (Rubinstein 1999). Each round of eight points is drawn from the mean and spread of the
 *   better half of the previous round.
 */

import {
  deviationOf,
  momentsOf,
  nextOpenUnit,
  power,
  sample,
  type UniformSource,
} from "#beam/numeric/index.ts";
import type { Sampler } from "./sampler.ts";
import { byMerit, isTold, type Place, type ToldTrial } from "./trial.ts";

export function anywhere(dimensions: number, source: UniformSource): Place {
  return Array.from({ length: dimensions }, () => nextOpenUnit(source));
}

/** Reflects an out-of-range coordinate back into [0, 1]. */
function reflected(coordinate: number): number {
  const folded = Math.abs(coordinate) % 2;
  return folded > 1 ? 2 - folded : folded;
}

function near(coordinate: number, deviation: number, source: UniformSource): number {
  return reflected(coordinate + sample({ kind: "normal", mean: 0, deviation }, source));
}

export const random: Sampler = {
  id: "random",
  title: "Random search",
  suggest: (space, _trials, source) => anywhere(space.length, source),
};

const FIRST_STEP = 0.2;
/** A climb has converged when its step size is this small. */
const LAST_STEP = 1e-4;
/** At a success rate of one in five, the step size stays constant. */
const GROWTH = 1.5;
const SHRINKING = power(GROWTH, -0.25);

export const hillClimb: Sampler = {
  id: "hill_climb",
  title: "Hill climbing",
  suggest(space, trials, source) {
    let best: ToldTrial | undefined;
    let step = FIRST_STEP;
    for (const trial of trials) {
      if (!isTold(trial)) continue;
      const isBetter = best === undefined || byMerit(trial, best) < 0;
      if (best !== undefined) step *= isBetter ? GROWTH : SHRINKING;
      if (isBetter) best = trial;
      if (step < LAST_STEP) [best, step] = [undefined, FIRST_STEP];
    }
    if (best === undefined) return anywhere(space.length, source);
    return best.place.map((coordinate) => near(coordinate, step, source));
  },
};

const TEAM = 8;
/** Widens the better half's spread for the next round, so that the search can move as well as contract. */
const WIDENING = 1.3;

export const halving: Sampler = {
  id: "halving",
  title: "Coordinated halving",
  suggest(space, trials, source) {
    const told = trials.filter(isTold);
    let better: readonly ToldTrial[] = [];
    for (let end = TEAM; end <= told.length; end += TEAM)
      better = [...better, ...told.slice(end - TEAM, end)].sort(byMerit).slice(0, TEAM / 2);
    if (better.length === 0) return anywhere(space.length, source);
    return space.map((_, axis) => {
      const moments = momentsOf(better.map(({ place }) => place[axis] as number));
      return near(moments.mean, WIDENING * deviationOf(moments), source);
    });
  },
};
