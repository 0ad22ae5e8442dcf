/** The loss of some rows as exact sums, and early stopping on it. */

import { ln, sumBy } from "#beam/numeric/index.ts";
import { decay } from "./gradients.ts";
import type { Hyperparameters } from "./hyperparameters.ts";
import type { ScoredRows } from "./scored-rows.ts";
import type { Training } from "./training.ts";

/** A row's loss is cut off here: in nats, or in squares of the gradient limit. */
const LOSS_MAX = 64;
/** A row's weighted loss, as a share of the largest possible, is kept as two digits in this base. Sums are exact up to 2²³ rows. */
const DIGIT = 2 ** 30;

/** Whole numbers, which add exactly in any order. */
export type LossSums = {
  readonly rows: number;
  /** Rows whose most probable class is the right one. */
  readonly correct: number;
  readonly weight: number;
  readonly high: number;
  readonly low: number;
};

export function lossSumsOf(training: Training, scored: ScoredRows): LossSums {
  const { objective, weights, gradientLimit } = training;
  const { targets, scores } = scored;
  const first = scores[0] as Float64Array;
  const scale = DIGIT / Math.max(...weights);
  const sums = { rows: targets.length, correct: 0, weight: 0, high: 0, low: 0 };
  for (let i = 0; i < targets.length; i++) {
    const target = targets[i] as number;
    let loss: number;
    if (objective === "regression") {
      const error = ((first[i] as number) - target) / gradientLimit;
      loss = error * error;
    } else if (objective === "binary") {
      const margin = (first[i] as number) * (2 * target - 1);
      loss = ln(1 + decay(Math.abs(margin))) + Math.max(0, -margin);
      sums.correct += Number(Number((first[i] as number) > 0) === target);
    } else {
      const predicted = largestScore(scores, i);
      loss = softmaxLoss(scores, i, predicted, target);
      sums.correct += Number(predicted === target);
    }
    const weight = (weights[objective === "regression" ? 0 : target] as number) * scale;
    const units = (Math.min(loss, LOSS_MAX) / LOSS_MAX) * weight;
    const high = Math.floor(units);
    sums.weight += Math.floor(weight + 0.5);
    sums.high += high;
    sums.low += Math.floor((units - high) * DIGIT);
  }
  return sums;
}

function largestScore(scores: readonly Float64Array[], i: number): number {
  let best = 0;
  for (let k = 1; k < scores.length; k++)
    if ((scores[k]?.[i] as number) > (scores[best]?.[i] as number)) best = k;
  return best;
}

function softmaxLoss(scores: readonly Float64Array[], i: number, largest: number, label: number): number {
  const top = scores[largest]?.[i] as number;
  let sum = 0;
  for (let k = 0; k < scores.length; k++) sum += decay(top - (scores[k]?.[i] as number));
  return ln(sum) + top - (scores[label]?.[i] as number);
}

export function addLosses(parts: readonly LossSums[]): LossSums {
  const total = (field: keyof LossSums): number => sumBy(parts, (part) => part[field]);
  return {
    rows: total("rows"),
    correct: total("correct"),
    weight: total("weight"),
    high: total("high"),
    low: total("low"),
  };
}

/** The weighted mean cross-entropy in nats, or the root mean squared error in the target's unit. 0 without rows. */
export function meanLoss({ objective, gradientLimit }: Training, { weight, high, low }: LossSums): number {
  const mean = weight > 0 ? ((high + low / DIGIT) * LOSS_MAX) / weight : 0;
  return objective === "regression" ? Math.sqrt(mean) * gradientLimit : mean;
}

/** How many rounds to keep, where `losses[i]` is the validation loss after i + 1 rounds: all of them without early stopping. */
export function bestRounds({ patience, minRounds }: Hyperparameters, losses: readonly number[]): number {
  if (patience === 0 || losses.length <= minRounds) return losses.length;
  const isLower = (at: number, best: number): boolean =>
    at > best && (losses[at] as number) < (losses[best] as number);
  return 1 + losses.reduce((best, _, at) => (isLower(at, best) ? at : best), minRounds - 1);
}

/** Whether the fit ends after the rounds that have these validation losses. */
export function shouldStop(hyperparameters: Hyperparameters, losses: readonly number[]): boolean {
  const { rounds, patience, minRounds, tolerance } = hyperparameters;
  if (losses.length >= rounds) return true;
  if (patience === 0 || losses.length < minRounds + patience) return false;
  const before = Math.min(...losses.slice(minRounds - 1, -patience));
  return before - Math.min(...losses.slice(-patience)) <= tolerance * (losses[0] as number);
}
