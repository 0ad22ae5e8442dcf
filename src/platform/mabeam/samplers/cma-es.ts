/**
 * `cmaes`: the covariance matrix adaptation evolution strategy (Hansen and Ostermeier 2001).
 *
 * The distribution is rebuilt from the trials on each call, generation by generation, so the sampler is stateless. It covers only
 * unconditional numeric parameters; categorical and conditional ones are sampled at random, as in Optuna.
 */

import {
  nextOpenUnit,
  normalQuantile,
  timesLower,
  type UniformSource,
} from "../../../engine/numeric/index.ts";
import { type Cloud, firstCloud, learnFrom, paceOf } from "./cloud.ts";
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
