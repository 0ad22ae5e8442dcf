/** Each row's gradient and mass in the format of `fixed-point.ts`. They depend on the row alone, never on its shard. */

import { createPrng } from "#beam/base/index.ts";
import { exp } from "#beam/numeric/index.ts";
import type { ScoredRows } from "./scored-rows.ts";
import type { Training } from "./training.ts";

const DECAY_STEPS = 64;
const DECAY_MAX = 40;
const DECAYS = Float64Array.from({ length: DECAY_MAX * DECAY_STEPS + 1 }, (_, i) => exp(-i / DECAY_STEPS));

/** e⁻ˣ for x ≥ 0 to eight digits, from a table: several times as fast as `exp`. It stays at e⁻⁴⁰ beyond 40. */
export function decay(x: number): number {
  const steps = Math.min(x, DECAY_MAX) * DECAY_STEPS;
  const whole = steps | 0;
  const rest = (steps - whole) / DECAY_STEPS;
  return (DECAYS[whole] as number) * (1 - rest * (1 - rest * (0.5 - rest * (1 / 6))));
}

/** For each row, its largest score and the reciprocal of the softmax's denominator. */
export function fillSoftmax({ rows, scores }: ScoredRows, softmax: Float64Array): void {
  for (let i = 0; i < rows.length; i++) {
    let top = Number.NEGATIVE_INFINITY;
    for (let k = 0; k < scores.length; k++) top = Math.max(top, (scores[k] as Float64Array)[i] as number);
    let sum = 0;
    for (let k = 0; k < scores.length; k++) sum += decay(top - ((scores[k] as Float64Array)[i] as number));
    softmax[2 * i] = top;
    softmax[2 * i + 1] = 1 / sum;
  }
}

/** Where the gradients of one tree come from, and where they go. */
export interface GradientJob {
  readonly scored: ScoredRows;
  readonly softmax: Float64Array;
  readonly round: number;
  readonly output: number;
  /** Gradient and mass of each row. A row that the round does not sample has the mass 0. */
  readonly pairs: Float64Array;
}

/** Units in the square of a gradient at the limit. Squared weights sum to at most n times the largest, hence the divisor. */
export function squareUnitsOf({ gradientUnits, weights }: Training): number {
  return gradientUnits / Math.max(...weights);
}

/** Fills the job's pairs, and returns the sum of the squared gradients in fixed point. */
export function fillGradients(training: Training, job: GradientJob): number {
  const { seed, rowShare } = training.hyperparameters;
  const salt = createPrng("boosting rows", seed, job.round).nextUint32() | 0;
  if (training.objective === "regression") fillResiduals(training, job);
  else fillClassErrors(training, job, salt);
  const { pairs } = job;
  const { rows } = job.scored;
  if (rowShare < 1)
    for (let i = 0; i < rows.length; i++) {
      const isSampled = Number(unitHash(rows[i] as number, ~salt) < rowShare);
      (pairs[2 * i] as number) *= isSampled;
      (pairs[2 * i + 1] as number) *= isSampled;
    }
  const scale = squareUnitsOf(training) / training.gradientUnits / training.gradientUnits;
  let squares = 0;
  for (let at = 0; at < pairs.length; at += 2)
    squares += Math.floor((pairs[at] as number) * (pairs[at] as number) * scale + 0.5);
  return squares;
}

function fillResiduals(training: Training, { scored, pairs }: GradientJob): void {
  const { gradientUnits, gradientLimit, hessianUnits, rowLimit } = training;
  const { targets } = scored;
  const scores = scored.scores[0] as Float64Array;
  const scale = gradientUnits / gradientLimit;
  const mass = hessianUnits * rowLimit + 1;
  for (let i = 0; i < scores.length; i++) {
    const units = Math.floor(((scores[i] as number) - (targets[i] as number)) * scale + 0.5);
    pairs[2 * i] = Math.abs(units) <= gradientUnits ? units : Math.sign(units) * gradientUnits;
    pairs[2 * i + 1] = mass;
  }
}

function fillClassErrors(training: Training, job: GradientJob, salt: number): void {
  const { gradientUnits, hessianUnits, hessianLimit, rowLimit, weights } = training;
  const { scored, softmax, output, pairs } = job;
  const { rows, targets } = scored;
  const scores = scored.scores[output] as Float64Array;
  const isBinary = training.objective === "binary";
  const positive = isBinary ? 1 : output;
  const hessianScale = hessianUnits / hessianLimit;
  for (let i = 0; i < rows.length; i++) {
    const score = scores[i] as number;
    const label = (targets[i] as number) | 0;
    const weight = weights[label] as number;
    const p = isBinary
      ? sigmoid(score)
      : decay((softmax[2 * i] as number) - score) * (softmax[2 * i + 1] as number);
    pairs[2 * i] = Math.floor((p - Number(label === positive)) * weight * gradientUnits + 0.5);
    // Stochastic rounding keeps sums of Hessians unbiased where most rows have less than one unit.
    const hessian = Math.floor(p * (1 - p) * weight * hessianScale + unitHash(rows[i] as number, salt));
    pairs[2 * i + 1] = hessian * rowLimit + 1;
  }
}

function sigmoid(score: number): number {
  const size = Math.abs(score);
  const fromHalf = 1 / (1 + decay(size)) - 0.5;
  return 0.5 + fromHalf * (2 * Number(score > 0) - 1);
}

/** A number in [0, 1) from a row of the frame, by MurmurHash3's finaliser. */
function unitHash(row: number, salt: number): number {
  let hash = (Math.imul(row, 0x9e3779b1) + salt) | 0;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash >>> 8) * 2 ** -24;
}
