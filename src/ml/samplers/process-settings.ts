/**
 * Fits a Gaussian process's length scales and noise by maximum a posteriori (Rasmussen and Williams, "Gaussian Processes for
 * Machine Learning", 2006, section 5.4). Priors matter with few trials. The signal variance has a closed form.
 */

import { ensure } from "#beam/base/index.ts";
import {
  choleskyFactor,
  dot,
  exp,
  inverseOf,
  ln,
  solveLowerInPlace,
  solveUpperInPlace,
} from "#beam/numeric/index.ts";
import { climb, type Slope } from "./climb.ts";
import { type Axes, fallOf, likeness, squaresBetween } from "./matern.ts";

/** A normal prior on the logarithm of a length scale or of the noise ratio: its mean and standard deviation. */
export type Prior = { readonly usual: number; readonly strays: number };
const LENGTH: Prior = { usual: -1, strays: 0.5 };
const NOISE = { usual: -10, strays: 3 };
/** Bounds of those logarithms. With less noise than e⁻¹⁴ the equations could not be solved in double precision. */
const RANGE = [-14, 4] as const;
const CLIMB = { firstStep: 0.3, steps: 30, range: RANGE };

/** A floor for the signal variance, which would be 0 when all values are equal. */
const SWING_MIN = 1e-12;

export interface Settings {
  /** 1 / length² of each axis. */
  readonly scales: Float64Array;
  /** The ratio of noise variance to signal variance. */
  readonly noise: number;
}

/** Fits the hyperparameters to `values`, which should be centred near 0. `rows` has one point per row. */
export function likeliestSettings(
  axes: Axes,
  rows: Float64Array,
  values: Float64Array,
  length: Prior = LENGTH,
): Settings {
  const squares = squaresBetween(axes, rows, values.length);
  const usual = [...axes.map(() => length.usual), NOISE.usual];
  return settingsOf(climb(usual, (logs) => likelihoodAt(logs, squares, values, length), CLIMB));
}

function settingsOf(logs: Float64Array): Settings {
  const lengths = logs.subarray(0, -1);
  return { scales: lengths.map((log) => exp(-2 * log)), noise: exp(logs[lengths.length] as number) };
}

/** Builds the lower triangle of the kernel matrix, with noise on the diagonal, and its Cholesky factor. */
export function factorOf({ scales, noise }: Settings, squares: Float64Array, count: number) {
  const distances = new Float64Array((count * (count - 1)) / 2);
  const matrix = new Float64Array(count * count);
  let next = 0;
  for (let i = 0; i < count; i++) {
    matrix[i * count + i] = 1 + noise;
    for (let j = 0; j < i; j++) {
      let square = 0;
      for (let d = 0; d < scales.length; d++)
        square += (squares[next * scales.length + d] as number) * (scales[d] as number);
      distances[next++] = square;
      matrix[i * count + j] = likeness(square);
    }
  }
  const factor = ensure(choleskyFactor(matrix, count), "noise keeps places apart");
  return { factor, distances };
}

/** The log likelihood up to a constant, and its gradient with respect to `logs`. */
export function likelihoodAt(
  logs: Float64Array,
  squares: Float64Array,
  values: Float64Array,
  length: Prior = LENGTH,
): Slope {
  const count = values.length;
  const settings = settingsOf(logs);
  const { scales, noise } = settings;
  const { factor, distances } = factorOf(settings, squares, count);
  const weights = values.slice();
  solveLowerInPlace(factor, weights);
  const swing = Math.max(SWING_MIN, dot(weights, weights) / count);
  solveUpperInPlace(factor, weights);
  const inverse = inverseOf(factor, count);
  let height = -0.5 * count * ln(swing);
  const slope = new Float64Array(logs.length);
  let next = 0;
  for (let i = 0; i < count; i++) {
    height -= ln(factor[i * count + i] as number);
    for (let j = 0; j <= i; j++) {
      const pull =
        ((weights[i] as number) * (weights[j] as number)) / swing - (inverse[i * count + j] as number);
      if (j === i) {
        slope[scales.length] = (slope[scales.length] as number) + 0.5 * noise * pull;
        continue;
      }
      const fall = pull * fallOf(distances[next] as number);
      for (let d = 0; d < scales.length; d++)
        slope[d] =
          (slope[d] as number) + fall * (squares[next * scales.length + d] as number) * (scales[d] as number);
      next++;
    }
  }
  for (let i = 0; i < logs.length; i++) {
    const { usual, strays } = i < scales.length ? length : NOISE;
    const off = ((logs[i] as number) - usual) / strays;
    height -= 0.5 * off * off;
    slope[i] = (slope[i] as number) - off / strays;
  }
  return { height, slope };
}
