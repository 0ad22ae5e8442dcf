/**
 * `cmaes`: the covariance matrix adaptation evolution strategy (Hansen and Ostermeier 2001).
 *
 * The distribution is rebuilt from the trials on each call, generation by generation, so the sampler is stateless. It covers only
 * unconditional numeric parameters; categorical and conditional ones are sampled at random, as in Optuna.
 */

import {
  choleskyFactor,
  euclideanNorm,
  exp,
  ln,
  nextOpenUnit,
  normalQuantile,
  solveLowerInPlace,
  sum,
  timesLower,
  type UniformSource,
} from "#beam/numeric/index.ts";
import type { Sampler } from "./sampler.ts";
import { anywhere } from "./simple-samplers.ts";
import { byMerit, isTold, type Place, type ToldTrial } from "./trial.ts";

/** The initial step size, a sixth of the range. The initial mean is the centre. */
const FIRST_SIZE = 1 / 6;
/** The first trial is random. */
const STARTUP_TRIALS = 1;
/** A point out of bounds is redrawn up to this many times, then clamped. */
const REDRAWS = 20;

export const cmaes: Sampler = {
  id: "cmaes",
  title: "CMA-ES",
  suggest(space, trials, source) {
    const place = [...anywhere(space.length, source)];
    const told = trials.filter(isTold);
    const axes = space.flatMap(({ type, when }, axis) =>
      type !== "choice" && when === undefined ? [axis] : [],
    );
    if (told.length < STARTUP_TRIALS || axes.length < 2) return place;
    const found = drawFrom(cloudAfter(told, axes), source);
    for (const [d, axis] of axes.entries()) place[axis] = found[d] as number;
    return place;
  },
};

function cloudAfter(told: readonly ToldTrial[], axes: readonly number[]): Cloud {
  const pace = paceOf(axes.length);
  let cloud = firstCloud(axes.length, FIRST_SIZE);
  for (let end = STARTUP_TRIALS + pace.generation; end <= told.length; end += pace.generation) {
    const generation = told.slice(end - pace.generation, end).sort(byMerit);
    const places = new Float64Array(pace.weights.length * axes.length);
    for (let i = 0; i < pace.weights.length; i++) {
      const { place } = generation[i] as ToldTrial;
      for (let d = 0; d < axes.length; d++) places[i * axes.length + d] = place[axes[d] as number] as number;
    }
    cloud = learnFrom(cloud, pace, places);
  }
  return cloud;
}

function drawFrom({ mean, size, factor }: Cloud, source: UniformSource): Place {
  let place: number[] = [];
  for (let drawn = 0; drawn < REDRAWS; drawn++) {
    const step = timesLower(
      factor,
      Array.from(mean, () => normalQuantile(nextOpenUnit(source))),
    );
    place = Array.from(mean, (middle, d) => middle + size * (step[d] as number));
    if (place.every((coordinate) => coordinate >= 0 && coordinate <= 1)) return place;
  }
  return place.map((coordinate) => Math.min(1, Math.max(0, coordinate)));
}

// The search distribution of CMA-ES, with the constants of Hansen's tutorial ("The CMA evolution strategy", 2016).
//
// It keeps the Cholesky factor instead of the matrix square root (Krause, Arbonès and Igel 2016), which is cheap enough to replay
// all generations on each call.

/** Bounds of the step size, as a share of the range. Below them points are indistinguishable; above, the search is random. */
const SIZE_MIN = 1e-12;
const SIZE_MAX = 1;

interface Cloud {
  readonly mean: Float64Array;
  readonly size: number;
  readonly covariance: Float64Array;
  /** Lower Cholesky factor of the covariance. */
  readonly factor: Float64Array;
  /** The evolution path for step-size control: recent moves of the mean, whitened. It is long when they point the same way. */
  readonly sizePath: Float64Array;
  readonly shapePath: Float64Array;
}

/** The strategy parameters, which depend only on the number of dimensions. */
interface Pace {
  /** The population size. Only the better half is used in the update. */
  readonly generation: number;
  readonly weights: readonly number[];
  readonly mass: number;
  readonly sizeRate: number;
  readonly sizeDamping: number;
  readonly shapeRate: number;
  readonly pathShare: number;
  readonly stepsShare: number;
  /** The expected length of the evolution path under random selection. */
  readonly usualLength: number;
  /** Steps are clipped to this Mahalanobis length: a point farther out was not drawn from the distribution. */
  readonly farthest: number;
}

function paceOf(n: number): Pace {
  const generation = 4 + Math.floor(3 * ln(n));
  const raw = Array.from(
    { length: Math.floor(generation / 2) },
    (_, i) => ln((generation + 1) / 2) - ln(i + 1),
  );
  const total = sum(raw);
  const weights = raw.map((weight) => weight / total);
  const mass = 1 / weights.reduce((sum, weight) => sum + weight * weight, 0);
  const sizeRate = (mass + 2) / (n + mass + 5);
  const pathShare = 2 / ((n + 1.3) * (n + 1.3) + mass);
  return {
    generation,
    weights,
    mass,
    sizeRate,
    sizeDamping: 1 + 2 * Math.max(0, Math.sqrt((mass - 1) / (n + 1)) - 1) + sizeRate,
    shapeRate: (4 + mass / n) / (n + 4 + (2 * mass) / n),
    pathShare,
    stepsShare: Math.min(1 - pathShare, (2 * (mass - 2 + 1 / mass)) / ((n + 2) * (n + 2) + mass)),
    usualLength: Math.sqrt(n) * (1 - 1 / (4 * n) + 1 / (21 * n * n)),
    farthest: Math.sqrt(n) + (2 * n) / (n + 2),
  };
}

function firstCloud(n: number, size: number): Cloud {
  const identity = new Float64Array(n * n);
  for (let i = 0; i < n; i++) identity[i * n + i] = 1;
  const still = new Float64Array(n);
  return {
    mean: new Float64Array(n).fill(0.5),
    size,
    covariance: identity,
    factor: identity,
    sizePath: still,
    shapePath: still,
  };
}

/** Updates the distribution after a generation. `places` is a flat array of the better half's points, best first. */
function learnFrom(cloud: Cloud, pace: Pace, places: Float64Array): Cloud {
  const { mean, factor } = cloud;
  const n = mean.length;
  const scratch = new Float64Array(n);
  const steps = stepsTo(places, cloud, pace.farthest, scratch);
  const step = new Float64Array(n);
  for (let i = 0; i < pace.weights.length; i++) {
    const weight = pace.weights[i] as number;
    for (let d = 0; d < n; d++) step[d] = (step[d] as number) + weight * (steps[i * n + d] as number);
  }

  scratch.set(step);
  solveLowerInPlace(factor, scratch);
  const sizePath = onwards(cloud.sizePath, pace.sizeRate, pace.mass, scratch);
  const length = euclideanNorm(sizePath);
  // While the step size grows fast, the step is left out of the covariance path (h_σ in the tutorial).
  const isSteady = length < (1.4 + 2 / (n + 1)) * pace.usualLength;
  const shapePath = onwards(cloud.shapePath, pace.shapeRate, isSteady ? pace.mass : 0, step);
  const covariance = covarianceAfter(cloud.covariance, pace, shapePath, steps);
  const nextFactor = choleskyFactor(covariance, n);
  const growth = exp((pace.sizeRate / pace.sizeDamping) * (length / pace.usualLength - 1));
  for (let d = 0; d < n; d++) step[d] = (mean[d] as number) + cloud.size * (step[d] as number);
  return {
    mean: step,
    size: Math.min(SIZE_MAX, Math.max(SIZE_MIN, cloud.size * growth)),
    covariance: nextFactor === undefined ? cloud.covariance : covariance,
    factor: nextFactor ?? factor,
    sizePath,
    shapePath,
  };
}

/**
 * The offset of each point from the mean, divided by the step size. They share one flat array, because separate
 * allocations dominated the time to replay a thousand trials.
 */
function stepsTo(
  places: Float64Array,
  { mean, size, factor }: Cloud,
  farthest: number,
  scratch: Float64Array,
): Float64Array {
  const n = mean.length;
  const steps = new Float64Array(places.length);
  for (let from = 0; from < places.length; from += n) {
    for (let d = 0; d < n; d++) scratch[d] = ((places[from + d] as number) - (mean[d] as number)) / size;
    for (let d = 0; d < n; d++) steps[from + d] = scratch[d] as number;
    solveLowerInPlace(factor, scratch);
    const length = euclideanNorm(scratch);
    if (length <= farthest) continue;
    for (let d = 0; d < n; d++) steps[from + d] = ((steps[from + d] as number) * farthest) / length;
  }
  return steps;
}

/** Decays the covariance and adds the rank-one and rank-μ updates. Fills only the lower triangle. */
function covarianceAfter(
  before: Float64Array,
  { pathShare, stepsShare, weights }: Pace,
  path: Float64Array,
  steps: Float64Array,
): Float64Array {
  const n = path.length;
  const next = new Float64Array(n * n);
  const kept = 1 - pathShare - stepsShare;
  for (let r = 0; r < n; r++) {
    for (let c = 0; c <= r; c++) {
      let paid = 0;
      for (let i = 0, at = 0; i < weights.length; i++, at += n)
        paid += (weights[i] as number) * (steps[at + r] as number) * (steps[at + c] as number);
      next[r * n + c] =
        kept * (before[r * n + c] as number) +
        pathShare * (path[r] as number) * (path[c] as number) +
        stepsShare * paid;
    }
  }
  return next;
}

/** Decays an evolution path at this rate and adds a step. */
function onwards(path: Float64Array, rate: number, mass: number, step: Float64Array): Float64Array {
  const weight = Math.sqrt(rate * (2 - rate) * mass);
  const next = new Float64Array(path.length);
  for (let d = 0; d < next.length; d++)
    next[d] = (1 - rate) * (path[d] as number) + weight * (step[d] as number);
  return next;
}
