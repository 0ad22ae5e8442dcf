/**
 * `tpe`: the tree-structured Parzen estimator (Bergstra et al. 2011). It draws candidates from the density of good trials and
 * picks the one with the best ratio to the density of the rest. Parameters are modelled jointly, as in Optuna 5.
 *
 * Running trials count as bad ("constant liar"), so parallel workers get different points. So do infeasible ones:
 * without them, a region where the objective has no value would look unexplored and draw every later trial.
 */

import type { UniformSource } from "#beam/numeric/index.ts";
import { type Group, suggestByGroups } from "./groups.ts";
import { drawFrom, lnDensityAt, parzenOf } from "./parzen.ts";
import type { Sampler } from "./sampler.ts";
import { anywhere } from "./simple-samplers.ts";
import { type Parameter, settledAt } from "./space.ts";
import { byMerit, isTold, type Place, type Trial } from "./trial.ts";

/** The number of random trials before the model is used. */
const STARTUP_TRIALS = 10;
const CANDIDATES = 24;
/** One trial in ten is good, 25 at most. */
const GOOD_SHARE = 0.1;
const GOOD_MAX = 25;

export const tpe: Sampler = {
  id: "tpe",
  title: "Tree-structured Parzen estimator",
  suggest(space, trials, source) {
    if (trials.filter(isTold).length < STARTUP_TRIALS) return anywhere(space.length, source);
    return suggestByGroups(space, trials, source, (group) => suggestTogether(group, source));
  },
};

/** The coordinates of the best candidate for these parameters. Empty until a trial has a result. */
function suggestTogether({ axes, parameters, trials }: Group, source: UniformSource): Place {
  const told = trials.filter(isTold).sort(byMerit);
  if (told.length === 0) return [];
  const good = new Set<Trial>(told.slice(0, Math.min(GOOD_MAX, Math.ceil(GOOD_SHARE * told.length))));
  const cells = parameters.map((parameter) => (parameter.type === "choice" ? parameter.choices.length : 0));
  const densityOf = (some: readonly Trial[]) => {
    const columns = axes.map((axis, i) =>
      Float64Array.from(some, ({ place }) => settledAt(parameters[i] as Parameter, place[axis] as number)),
    );
    return parzenOf(columns, cells);
  };
  const ofGood = densityOf(trials.filter((trial) => good.has(trial)));
  const isOther = (trial: Trial): boolean =>
    trial.isInfeasible ?? (trial.state !== "fail" && !good.has(trial));
  const ofOthers = densityOf(trials.filter(isOther));
  let best: Place = [];
  let most = Number.NEGATIVE_INFINITY;
  for (let i = 0; i < CANDIDATES; i++) {
    const place = drawFrom(ofGood, source).map((at, d) => settledAt(parameters[d] as Parameter, at));
    const gain = lnDensityAt(ofGood, place) - lnDensityAt(ofOthers, place);
    if (gain > most) [best, most] = [place, gain];
  }
  return best;
}
