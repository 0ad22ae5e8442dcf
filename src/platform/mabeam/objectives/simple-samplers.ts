/**
 * Three simple ways to search, to be understood and to be beaten: chance, climbing, and a team that halves.
 *
 * - `random` is the reference: no method is worth its name that does not beat it.
 * - `hill_climb` changes what it has a little and keeps what is better (the (1+1) evolution strategy with the one-fifth rule,
 *   Rechenberg 1973): steps grow with success and shrink without; a climb that is stuck begins elsewhere.
 * - `halving` is a team of eight that share what they know: after each round the worse half is forgotten, and the next eight
 *   places lie where the better half stands, spread as it is (the cross-entropy method, Rubinstein 1999).
 */

import {
  deviationOf,
  momentsOf,
  nextOpenUnit,
  power,
  sample,
  type UniformSource,
} from "../../../engine/numeric/index.ts";
import type { Sampler } from "./sampler.ts";
import { byMerit, isTold, type Place, type ToldTrial } from "./trial.ts";

export function anywhere(dimensions: number, source: UniformSource): Place {
  return Array.from({ length: dimensions }, () => nextOpenUnit(source));
}

/** What would leave the cube is reflected at its side. */
function reflected(coordinate: number): number {
  const folded = Math.abs(coordinate) % 2;
  return folded > 1 ? 2 - folded : folded;
}

function near(coordinate: number, deviation: number, source: UniformSource): number {
  return reflected(coordinate + sample({ kind: "normal", mean: 0, deviation }, source));
}

export const random: Sampler = {
  id: "random",
  title: "Chance",
  suggest: (space, _trials, source) => anywhere(space.length, source),
};

const FIRST_STEP = 0.2;
/** A climb whose steps have become this small has found its summit. */
const LAST_STEP = 1e-4;
/** One success in five keeps the size of the steps. */
const GROWTH = 1.5;
const SHRINKING = power(GROWTH, -0.25);

export const hillClimb: Sampler = {
  id: "hill_climb",
  title: "Hill-climb",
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
/** So much wider than the better half stands, the next round is: it must be able to move on, not only to close in. */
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
