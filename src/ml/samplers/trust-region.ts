/**
 * A local step of Bayesian optimisation, after TuRBO (Eriksson et al. 2019): a Gaussian process of the best trial's
 * nearest neighbours, searched in a box around it. The neighbours set the size of the box, so it shrinks as trials
 * gather and the sampler needs no state.
 */

import type { UniformSource } from "#beam/numeric/index.ts";
import { suggestTogether } from "./gp.ts";
import { cellOf, isContinuous, type Parameter, pointAt, type Space, settledAt } from "./space.ts";
import { byMerit, isTold, type Place, runningOrFailed, type Trial } from "./trial.ts";

const NEIGHBOURS_MAX = 50;
/** Below this half-width the optimum is found as exactly as it is worth. */
const RADIUS_MIN = 1e-6;
/** How far apart two different choices are, as a squared share of a range. */
const CHOICE_DISTANCE = 0.25;

/** Undefined when the region has collapsed, or has too few trials. Branches stay those of the best trial. */
export function suggestInTrustRegion(
  space: Space,
  trials: readonly Trial[],
  source: UniformSource,
): Place | undefined {
  const best = trials.filter(isTold).sort(byMerit)[0];
  if (best === undefined) return undefined;
  const point = pointAt(space, best.place);
  const branching = [...new Set(space.flatMap(({ when = {} }) => Object.keys(when)))];
  const axes = space.flatMap(({ name }, axis) => (name in point && !branching.includes(name) ? [axis] : []));
  const neighbours = trials
    .filter(({ place }) => branching.every((name) => pointAt(space, place)[name] === point[name]))
    .map((trial) => ({
      trial,
      distance: axes.reduce((sum, axis) => sum + squareOn(space, axis, trial, best), 0),
    }))
    .sort((a, b) => a.distance - b.distance)
    .slice(0, Math.min(NEIGHBOURS_MAX, 4 * axes.length + 6))
    .map(({ trial }) => trial);
  const continuous = axes.filter((axis) => isContinuous(space[axis] as Parameter));
  const radius = radiusOf(neighbours.slice(1, axes.length + 2), best, continuous);
  if (axes.length === 0 || neighbours.length < 3 || radius < RADIUS_MIN) return undefined;
  const box = best.place.map((at, axis) => {
    const [low, high] = continuous.includes(axis)
      ? [Math.max(0, at - radius), Math.min(1, at + radius)]
      : [0, 1];
    return { low, width: high - low };
  });
  const inBox = neighbours.map((trial) => ({
    ...trial,
    place: box.map(({ low, width }, axis) => ((trial.place[axis] as number) - low) / width),
  }));
  const group = { axes, parameters: axes.map((axis) => space[axis] as Parameter), trials: inBox };
  const taken = runningOrFailed(inBox).map((trial) => ({
    ...trial,
    place: axes.map((axis) => trial.place[axis] as number),
  }));
  const found = suggestTogether(group, taken, source, {
    lengthScale: Math.sqrt(axes.length),
    lengthSpread: 1,
    isLocal: true,
  });
  if (found.length === 0) return undefined;
  return box.map(({ low, width }, axis) => {
    const at = found[axes.indexOf(axis)];
    return at === undefined ? (best.place[axis] as number) : Math.min(1, low + width * at);
  });
}

function squareOn(space: Space, axis: number, a: Trial, b: Trial): number {
  const parameter = space[axis] as Parameter;
  const [left, right] = [a.place[axis] as number, b.place[axis] as number];
  if (parameter.type === "choice")
    return cellOf(left, parameter.choices.length) === cellOf(right, parameter.choices.length)
      ? 0
      : CHOICE_DISTANCE;
  const apart = settledAt(parameter, left) - settledAt(parameter, right);
  return apart * apart;
}

/** The root mean square offset of the nearest trials along the continuous axes. */
function radiusOf(nearest: readonly Trial[], best: Trial, axes: readonly number[]): number {
  const offsets = nearest.flatMap(({ place }) =>
    axes.map((axis) => (place[axis] as number) - (best.place[axis] as number)),
  );
  if (offsets.length === 0) return 1;
  return Math.sqrt(offsets.reduce((sum, offset) => sum + offset * offset, 0) / offsets.length);
}
