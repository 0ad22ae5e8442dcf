/**
 * `gp`: Bayesian optimisation with a Gaussian process and expected improvement. It suits few, expensive trials; its own cost
 * grows with each trial.
 *
 * Running trials take their predicted value ("kriging believer", Ginsbourger et al. 2010), so parallel workers get different
 * points. Failed trials take the worst value seen. The noise model would still allow repeats, so the neighbourhoods of both are
 * excluded.
 */

import {
  euclideanNorm,
  ln,
  nextOpenUnit,
  normalQuantile,
  sample,
  sum,
  type UniformSource,
} from "#beam/numeric/index.ts";
import { climb, type Slope } from "./climb.ts";
import { lnExpectedImprovement } from "./expected-improvement.ts";
import { expectAt, type Process, processOf } from "./gaussian-process.ts";
import { type Group, suggestByGroups } from "./groups.ts";
import { likeliestSettings } from "./process-settings.ts";
import type { Sampler } from "./sampler.ts";
import { anywhere } from "./simple-samplers.ts";
import { cellOf, countOf, isContinuous, type Parameter, settledAt } from "./space.ts";
import {
  byMerit,
  isTold,
  type Place,
  runningOrFailed,
  type ToldTrial,
  type Trial,
  unresolvedFailures,
} from "./trial.ts";

/** The number of random trials before the model is used. */
const STARTUP_TRIALS = 10;
/** Fitting takes cubic time, so only this many of the best trials are used. */
const KNOWN_MAX = 120;
/** Candidates are drawn at random and near the best trials. Gradient ascent starts from the best few of each kind. */
const FAR_LOOKS = 200;
const NEAR_LOOKS = 100;
const NEAR_TRIALS = 5;
const NEAR = 0.05;
const CLIMBS = 3;
const ROUNDS = 3;
/** A parameter with at most this many values is searched exhaustively. */
const FEW = 16;
/** Least distance from a running or failed trial, as a share of the range of a float parameter. */
const SEPARATION = 0.01;
const CLIMB = { firstStep: 0.02, steps: 40, range: [0, 1] as const };

export const gp: Sampler = {
  id: "gp",
  title: "Gaussian process",
  suggest(space, trials, source) {
    if (trials.filter(isTold).length < STARTUP_TRIALS) return anywhere(space.length, source);
    return suggestByGroups(space, trials, source, (group) => {
      // A group that is only part of the point may repeat: other groups can still make the point new.
      const taken = group.axes.length === space.length ? runningOrFailed(trials) : [];
      return suggestTogether(group, taken, source);
    });
  },
};

export interface GpOptions {
  /** The prior of the length scales: their median, and the standard deviation of their logarithm. */
  readonly lengthScale: number;
  readonly lengthSpread: number;
  /** Near an optimum the values are standardised instead of warped, which keeps the shape of the bowl. */
  readonly isLocal?: boolean;
}

/** The point of highest expected improvement for a group's parameters. Empty when there are no results to learn from. */
export function suggestTogether(
  group: Group,
  taken: readonly Trial[],
  source: UniformSource,
  options?: GpOptions,
): Place {
  const { parameters, trials } = group;
  const told = trials.filter(isTold).sort(byMerit).slice(0, KNOWN_MAX);
  if (told.length < 2) return [];
  const process = learn(group, told, options);
  const isTaken = nearAnyOf(taken, parameters);
  const gain: Gain = (place) => {
    const improvement = lnExpectedImprovement(process.least, expectAt(process, place));
    return isTaken(place) ? { ...improvement, height: Number.NEGATIVE_INFINITY } : improvement;
  };
  const highest = (looks: readonly Float64Array[]) =>
    looks
      .map((place) => ({ place, height: gain(place).height }))
      .filter(({ height }) => height !== Number.NEGATIVE_INFINITY)
      .sort((a, b) => b.height - a.height)
      .slice(0, CLIMBS);
  const starts = [
    ...highest(farLooks(parameters, source)),
    ...highest(nearLooks(process, parameters, source)),
  ];
  if (starts.length === 0) return [];
  const tops = starts.map(({ place }) => topNear(place, parameters, gain));
  const best = tops.reduce((most, one) => (one.height > most.height ? one : most));
  return Array.from(best.place, (at, d) => coordinateOf(parameters[d] as Parameter, at));
}

/** Returns a test for points that match one of these trials: same integers and choices, every float within `SEPARATION`. */
function nearAnyOf(
  trials: readonly Trial[],
  parameters: readonly Parameter[],
): (place: ArrayLike<number>) => boolean {
  if (trials.length === 0) return () => false;
  const rows = trials.map(({ place }) =>
    parameters.map((parameter, d) => featureOf(parameter, place[d] as number)),
  );
  return (place) => {
    const features = parameters.map((parameter, d) => settled(parameter, place[d] as number));
    return rows.some((row) =>
      parameters.every((parameter, d) => {
        const distance = Math.abs((row[d] as number) - (features[d] as number));
        return isContinuous(parameter) ? distance < SEPARATION : distance === 0;
      }),
    );
  };
}

type Gain = (place: ArrayLike<number>) => Slope;
type Top = { readonly place: ArrayLike<number>; readonly height: number };

/** Alternates gradient ascent with trying every value of the small discrete parameters, until neither improves. */
function topNear(start: ArrayLike<number>, parameters: readonly Parameter[], gain: Gain): Top {
  let top = climbed(start, parameters, gain);
  for (let round = 0; round < ROUNDS; round++) {
    let next = top;
    for (const [d, parameter] of parameters.entries())
      for (const feature of fewFeaturesOf(parameter)) {
        const place = Float64Array.from(next.place, (at, i) => (i === d ? feature : at));
        const { height } = gain(place);
        if (height > next.height) next = { place, height };
      }
    if (next === top) return top;
    top = climbed(next.place, parameters, gain);
  }
  return top;
}

function climbed(start: ArrayLike<number>, parameters: readonly Parameter[], gain: Gain): Top {
  const place = climb(start, gain, CLIMB).map((at, d) => settled(parameters[d] as Parameter, at));
  return { place, height: gain(place).height };
}

/** The values to try exhaustively. Empty for a parameter with many values, where gradient ascent is enough. */
function fewFeaturesOf(parameter: Parameter): readonly number[] {
  const count = countOf(parameter);
  if (count > FEW) return [];
  return Array.from({ length: count }, (_, i) => featureOf(parameter, (i + 0.5) / count));
}

function learn(
  { axes, parameters, trials }: Group,
  told: readonly ToldTrial[],
  options?: GpOptions,
): Process {
  const running = trials.filter(({ state }) => state === "running").slice(-KNOWN_MAX);
  const failed = unresolvedFailures(trials).slice(-KNOWN_MAX);
  const rowsOf = (some: readonly Trial[]): Float64Array =>
    Float64Array.from(
      some.flatMap(({ place }) =>
        axes.map((axis, d) => featureOf(parameters[d] as Parameter, place[axis] as number)),
      ),
    );
  const isChoice = parameters.map(({ type }) => type === "choice");
  const warped = (options?.isLocal === true ? standardised : tamed)(told.map(({ value }) => value));
  const worst = Math.max(...warped);
  const values = Float64Array.of(...warped, ...failed.map(() => worst));
  const rows = rowsOf([...told, ...failed]);
  const settings = likeliestSettings(
    isChoice,
    rows,
    values,
    options && { usual: ln(options.lengthScale), strays: options.lengthSpread },
  );
  const process = processOf(isChoice, settings, rows, values);
  if (running.length === 0) return process;
  const added = rowsOf(running);
  const expected = running.map(
    (_, i) => expectAt(process, added.subarray(i * axes.length, (i + 1) * axes.length)).mean,
  );
  return processOf(
    isChoice,
    settings,
    Float64Array.of(...rows, ...added),
    Float64Array.of(...values, ...expected),
  );
}

/** Encodes a choice as its index, and any other parameter as its coordinate. */
function featureOf(parameter: Parameter, coordinate: number): number {
  return parameter.type === "choice"
    ? cellOf(coordinate, parameter.choices.length)
    : settledAt(parameter, coordinate);
}

function settled(parameter: Parameter, feature: number): number {
  return parameter.type === "choice" ? feature : settledAt(parameter, feature);
}

function coordinateOf(parameter: Parameter, feature: number): number {
  return parameter.type === "choice" ? (feature + 0.5) / parameter.choices.length : feature;
}

function farLooks(parameters: readonly Parameter[], source: UniformSource): readonly Float64Array[] {
  return Array.from({ length: FAR_LOOKS }, () =>
    Float64Array.from(parameters, (parameter) => featureOf(parameter, nextOpenUnit(source))),
  );
}

/** Candidates that perturb the best trials: Gaussian noise on numbers, and occasionally a redrawn choice. */
function nearLooks(
  { rows }: Process,
  parameters: readonly Parameter[],
  source: UniformSource,
): readonly Float64Array[] {
  const size = parameters.length;
  return Array.from({ length: NEAR_LOOKS }, (_, look) => {
    const from = (look % Math.min(NEAR_TRIALS, rows.length / size)) * size;
    return Float64Array.from(parameters, (parameter, d) => {
      const at = rows[from + d] as number;
      if (parameter.type === "choice")
        return nextOpenUnit(source) * size < 1 ? featureOf(parameter, nextOpenUnit(source)) : at;
      return Math.min(1, Math.max(0, at + sample({ kind: "normal", mean: 0, deviation: NEAR }, source)));
    });
  });
}

// Half-rank output warping for a Gaussian process (Song et al. 2024): the better half of the values is standardised, and the
// worse half keeps only its ranks, so that outliers do not distort the fit.

const OUTLIER_RATIO = 1_000;

/** Of values sorted from the best to the worst: the same order, with the middle at 0. */
export function tamed(sorted: readonly number[]): Float64Array {
  const count = sorted.length;
  const half = Math.ceil(count / 2);
  const middle = sorted[half - 1] as number;
  const off = Float64Array.from(sorted.slice(0, half), (value) => value - middle);
  const spread = euclideanNorm(off) / Math.sqrt(half);
  const isUsable = spread > 0 && Number.isFinite(spread);
  return Float64Array.from({ length: count }, (_, i) =>
    isUsable && i < half ? (off[i] as number) / spread : normalQuantile((i + 0.5) / count),
  );
}

/** Mean 0 and variance 1; warped instead where the values are all alike, too large, or have outliers that would flatten the rest. */
function standardised(sorted: readonly number[]): Float64Array {
  const mean = sum(sorted) / sorted.length;
  const off = Float64Array.from(sorted, (value) => value - mean);
  const spread = euclideanNorm(off) / Math.sqrt(off.length);
  const betterHalf = (sorted[sorted.length >> 1] as number) - (sorted[0] as number);
  const isUsable = spread > 0 && Number.isFinite(spread) && spread < OUTLIER_RATIO * betterHalf;
  return isUsable ? off.map((value) => value / spread) : tamed(sorted);
}
