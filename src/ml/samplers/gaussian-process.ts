/**
 * Gaussian process regression: predicts a function's mean and variance from observed values (Rasmussen and Williams,
 * "Gaussian Processes for Machine Learning", 2006, section 2.2).
 */

import { dot, solveLowerInPlace, solveUpperInPlace } from "#beam/numeric/index.ts";
import { type Axes, fallOf, likeness, squaresBetween } from "./matern.ts";
import { factorOf, type Settings } from "./process-settings.ts";

export interface Process {
  readonly axes: Axes;
  readonly settings: Settings;
  readonly rows: Float64Array;
  readonly factor: Float64Array;
  /** The weight of each observation in the posterior mean. */
  readonly weights: Float64Array;
  /** The prior (signal) variance. */
  readonly swing: number;
  /** The lowest posterior mean at an observed point. Unlike the lowest observation, it excludes noise. */
  readonly least: number;
}

/** The posterior mean and variance at a point, and their gradients, which are zero along categorical axes. */
export interface Expectation {
  readonly mean: number;
  readonly variance: number;
  readonly meanSlope: Float64Array;
  readonly varianceSlope: Float64Array;
}

const VARIANCE_MIN = 1e-12;

export function processOf(axes: Axes, settings: Settings, rows: Float64Array, values: Float64Array): Process {
  const count = values.length;
  const { factor } = factorOf(settings, squaresBetween(axes, rows, count), count);
  const weights = values.slice();
  solveLowerInPlace(factor, weights);
  const swing = Math.max(VARIANCE_MIN, dot(weights, weights) / count);
  solveUpperInPlace(factor, weights);
  const least = values.reduce(
    (sofar, value, i) => Math.min(sofar, value - settings.noise * (weights[i] as number)),
    Number.POSITIVE_INFINITY,
  );
  return { axes, settings, rows, factor, weights, swing, least };
}

export function expectAt(process: Process, place: ArrayLike<number>): Expectation {
  const { axes, settings, rows, factor, weights, swing } = process;
  const { scales } = settings;
  const count = weights.length;
  const falls = new Float64Array(count);
  const alike = new Float64Array(count);
  for (let i = 0; i < count; i++) {
    let square = 0;
    for (let d = 0; d < axes.length; d++) {
      const apart = (place[d] as number) - (rows[i * axes.length + d] as number);
      square += (axes[d] === true ? Number(apart !== 0) : apart * apart) * (scales[d] as number);
    }
    alike[i] = likeness(square);
    falls[i] = fallOf(square);
  }
  const mean = dot(alike, weights);
  solveLowerInPlace(factor, alike);
  const known = dot(alike, alike);
  solveUpperInPlace(factor, alike);
  const meanSlope = new Float64Array(axes.length);
  const varianceSlope = new Float64Array(axes.length);
  for (let i = 0; i < count; i++) {
    for (let d = 0; d < axes.length; d++) {
      if (axes[d] === true) continue;
      const apart = (place[d] as number) - (rows[i * axes.length + d] as number);
      const change = -(falls[i] as number) * apart * (scales[d] as number);
      meanSlope[d] = (meanSlope[d] as number) + (weights[i] as number) * change;
      varianceSlope[d] = (varianceSlope[d] as number) - 2 * swing * (alike[i] as number) * change;
    }
  }
  return { mean, variance: Math.max(VARIANCE_MIN, swing * (1 - known)), meanSlope, varianceSlope };
}
