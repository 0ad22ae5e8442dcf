/**
 * Adam (Kingma and Ba 2015), with decoupled weight decay (Loshchilov and Hutter 2019). The momentum is its β₁.
 *
 * Its step size is a fixed share of the learning rate. One learning rate so suits both optimisers, and the optimiser can be
 * changed, or rolled back, on its own.
 */

import { power } from "#beam/numeric/index.ts";

export const OPTIMISERS = ["sgd", "adam"] as const;

export type Optimiser = (typeof OPTIMISERS)[number];

const STEP_SIZE_PER_LEARNING_RATE = 0.05;

/** Lower than the usual 0.999, because an agent takes only hundreds of steps. */
export const ADAM_BETA_2 = 0.99;

/** Beyond this second moment the training counts as diverged, because single precision would soon overflow. */
export const SQUARE_MAX = 1e36;

const EPSILON = 1e-8;

/**
 * The factors of one step. With g = gradientScale · ∇: m ← beta1 · m + (1 − beta1) · g, s ← beta2 · s + (1 − beta2) · g²,
 * w ← w − rate · m / (√s + epsilon) − decay · w.
 */
export interface AdamStep {
  readonly gradientScale: number;
  readonly beta1: number;
  /** Both include the correction for the moments' start at zero. */
  readonly rate: number;
  readonly epsilon: number;
  readonly decay: number;
}

/** `step` counts from 1. */
export function adamStepOf(
  options: { learningRate: number; momentum: number; batchSize: number; weightDecay?: number },
  step: number,
): AdamStep {
  const { learningRate, momentum, batchSize, weightDecay = 0 } = options;
  const correction = Math.sqrt(1 - power(ADAM_BETA_2, step));
  return {
    gradientScale: 1 / batchSize,
    beta1: momentum,
    rate: (STEP_SIZE_PER_LEARNING_RATE * learningRate * correction) / (1 - power(momentum, step)),
    epsilon: EPSILON * correction,
    decay: learningRate * weightDecay,
  };
}
