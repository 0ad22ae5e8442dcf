/**
 * `auto`: mixes samplers from the space and the budget alone.
 *
 * 1. A space-filling design, larger for more parameters and a larger budget.
 * 2. Global steps, which become rarer as the budget is spent: a Gaussian process, or TPE where that would be too slow.
 *    In a conditional space, early global steps choose the branch at random, so that none is judged by a few bad trials.
 * 3. Local steps: a Gaussian process in a trust region around the best trial.
 */

import { nextOpenUnit, type UniformSource } from "#beam/numeric/index.ts";
import { type GpOptions, suggestTogether } from "./gp.ts";
import { suggestByGroups } from "./groups.ts";
import type { Sampler } from "./sampler.ts";
import { anywhere } from "./simple-samplers.ts";
import { pointAt, type Space } from "./space.ts";
import { tpe } from "./tpe.ts";
import { isTold, type Place, runningOrFailed, type Trial } from "./trial.ts";
import { suggestInTrustRegion } from "./trust-region.ts";

const DEFAULT_BUDGET = 100;
const GP_TRIALS_MAX = 250;
const GP_PARAMETERS_MAX = 25;
const DESIGN_CANDIDATES = 20;
/** The share of global steps falls from this at the start to none at `GLOBAL_UNTIL` of the budget. */
const GLOBAL_SHARE = 0.9;
const GLOBAL_UNTIL = 0.9;
const RANDOM_BRANCH_UNTIL = 0.5;

export const auto: Sampler = {
  id: "auto",
  title: "Automatic",
  suggest(space, trials, source, budget = DEFAULT_BUDGET) {
    const told = trials.filter(isTold);
    const designSize = Math.max(3, Math.min(space.length + 5, Math.ceil(budget / 5)));
    if (told.length < designSize) return spaceFilling(space, trials, source);
    const spent = trials.length / budget;
    const isLocal = nextOpenUnit(source) >= GLOBAL_SHARE * (1 - spent / GLOBAL_UNTIL);
    const seen = new Set(told.map(({ place }) => JSON.stringify(pointAt(space, place))));
    const isNew = (place: Place | undefined): place is Place =>
      place !== undefined && !seen.has(JSON.stringify(pointAt(space, place)));
    const local = isLocal ? suggestInTrustRegion(space, trials, source) : undefined;
    if (isNew(local)) return local;
    const global = suggestGlobally(space, trials, source, spent < RANDOM_BRANCH_UNTIL);
    // In a small discrete space the models point at the best trial again, which would teach nothing.
    return isNew(global) ? global : spaceFilling(space, trials, source);
  },
};

/** The farthest from all trials of some random candidates, drawn with a bias away from the walls, where optima are rare. */
function spaceFilling(space: Space, trials: readonly Trial[], source: UniformSource): Place {
  const inward = (place: Place): Place =>
    place.map((at, axis) => (space[axis]?.type === "choice" ? at : 0.1 + 0.8 * at));
  const isDesign = trials.length < space.length + 5;
  const candidates = Array.from({ length: DESIGN_CANDIDATES }, () => anywhere(space.length, source)).map(
    (place) => (isDesign ? inward(place) : place),
  );
  const gapOf = (place: Place): number =>
    trials.reduce(
      (least, trial) =>
        Math.min(
          least,
          place.reduce((sum, at, axis) => sum + Math.abs(at - (trial.place[axis] as number)), 0),
        ),
      Number.POSITIVE_INFINITY,
    );
  return candidates.map((place) => ({ place, gap: gapOf(place) })).reduce((a, b) => (b.gap > a.gap ? b : a))
    .place;
}

function suggestGlobally(
  space: Space,
  trials: readonly Trial[],
  source: UniformSource,
  isEarly: boolean,
): Place {
  if (trials.length > GP_TRIALS_MAX || space.length > GP_PARAMETERS_MAX)
    return tpe.suggest(space, trials, source);
  const branching = new Set(isEarly ? space.flatMap(({ when = {} }) => Object.keys(when)) : []);
  return suggestByGroups(space, trials, source, (group) => {
    const taken = group.axes.length === space.length ? runningOrFailed(trials) : [];
    const options: GpOptions = { lengthScale: 0.25 * Math.sqrt(group.axes.length), lengthSpread: 0.75 };
    return suggestTogether(group, taken, source, options).map((at, i) =>
      branching.has(group.parameters[i]?.name ?? "") ? nextOpenUnit(source) : at,
    );
  });
}
