/**
 * Parameter importances by PED-ANOVA (Watanabe, Bansal and Hutter 2023), as in Optuna: the Pearson divergence between the
 * densities of good trials and of all trials, per parameter, normalised to sum to 1. It ignores interactions.
 */

import { exp, sum } from "#beam/numeric/index.ts";
import { lnDensityAt, parzenOf } from "./parzen.ts";
import { appliesAt, pointAt, type Space, settledAt } from "./space.ts";
import { byMerit, isTold, type ToldTrial, type Trial } from "./trial.ts";

/** The share of trials that count as good. */
const GOOD_SHARE = 0.2;
/** With fewer trials, the estimate would be noise. */
const TRIALS_MIN = 10;
/** The number of grid points at which a numeric parameter's densities are compared. */
const GRID = 48;

/** A share for each parameter of the space, adding up to 1; undefined while too little is known. */
export function importancesOf(space: Space, trials: readonly Trial[]): readonly number[] | undefined {
  const told = trials.filter(isTold).sort(byMerit);
  if (told.length < TRIALS_MIN) return undefined;
  const good = told.slice(0, Math.ceil(GOOD_SHARE * told.length));
  const apart = space.map((_, axis) => divergence(space, axis, good, told));
  const total = sum(apart);
  return total === 0 ? undefined : apart.map((one) => one / total);
}

function divergence(
  space: Space,
  axis: number,
  good: readonly ToldTrial[],
  all: readonly ToldTrial[],
): number {
  const parameter = space[axis];
  if (parameter === undefined) return 0;
  const cells = parameter.type === "choice" ? parameter.choices.length : 0;
  const densityOf = (trials: readonly ToldTrial[]) => {
    const having = trials.filter(({ place }) => appliesAt(space, parameter, pointAt(space, place)));
    const column = Float64Array.from(having, ({ place }) => settledAt(parameter, place[axis] as number));
    return parzenOf([column], [cells]);
  };
  const [ofGood, ofAll] = [densityOf(good), densityOf(all)];
  const steps = cells === 0 ? GRID : cells;
  let sum = 0;
  let weight = 0;
  for (let i = 0; i < steps; i++) {
    const at = [(i + 0.5) / steps];
    const density = exp(lnDensityAt(ofAll, at));
    const ratio = exp(lnDensityAt(ofGood, at)) / density;
    sum += density * (ratio - 1) * (ratio - 1);
    weight += density;
  }
  return sum / weight;
}
