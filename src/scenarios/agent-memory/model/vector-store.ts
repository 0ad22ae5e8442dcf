/** Trials as vectors, and exact nearest-neighbour search over them. */

import { ln } from "#beam/numeric/index.ts";
import { DIGITS_SHAPE, type Optimiser } from "#ml/learning/index.ts";

export type Setting = {
  readonly learningRate: number;
  readonly momentum: number;
  readonly batchSize: number;
  /** Both are present where they are variables. */
  readonly optimiser?: Optimiser | undefined;
  readonly hiddenUnits?: number | undefined;
};

/** A change of hyperparameters, at the stage of training given by the validation loss. */
export type Situation = { readonly from: Setting; readonly to: Setting; readonly loss: number };

/** The validation loss that the change saved, in nats, and the half-width of its 95% confidence interval. */
export type Outcome = { readonly gain: number; readonly margin: number };

export type Entry = Situation & Outcome & { readonly id: string; readonly vector: readonly number[] };

export type Neighbour = { readonly entry: Entry; readonly distance: number };

/**
 * Entries in one agent's memory; beyond it the oldest are dropped.
 *
 * @limit Features
 */
export const CAPACITY = 500;
export const NEIGHBOURS = 3;
/** A neighbour is evidence only within this distance: the same change, at a loss within a factor of about 1.7. */
export const RADIUS = 0.75;
/** In nats. A diverged trial scores a thousand, which would outweigh any number of others. */
export const GAIN_MAX = 1;

/** Which change is made matters more than where it starts. */
const STEP_WEIGHT = 2;
const LOSS_MIN = 0.000_1;

function log2(value: number): number {
  return ln(value) / Math.LN2;
}

/** Momentum m averages over 1 / (1 − m) steps. */
function coordinatesOf({ learningRate, momentum, batchSize }: Setting): readonly number[] {
  return [learningRate, 1 / (1 - momentum), batchSize].map(log2);
}

/** Zero for the default network. Another optimiser is as far away as a doubling. */
function networkCoordinatesOf({ optimiser, hiddenUnits = DIGITS_SHAPE.hidden }: Setting): readonly number[] {
  return [optimiser === "adam" ? 1 : 0, log2(hiddenUnits / DIGITS_SHAPE.hidden)];
}

function stepAndStart(start: readonly number[], end: readonly number[]): readonly number[] {
  return [...end.map((value, i) => STEP_WEIGHT * (value - (start[i] as number))), ...start];
}

/**
 * Seven numbers, in doublings: the step of each hyperparameter, its starting value, and the loss. Where the optimiser and the
 * width are variables, their steps and starting values follow.
 */
export function embed({ from, to, loss }: Situation): readonly number[] {
  const hasNetwork = [from, to].some((one) => (one.optimiser ?? one.hiddenUnits) !== undefined);
  return [
    ...stepAndStart(coordinatesOf(from), coordinatesOf(to)),
    log2(Math.max(LOSS_MIN, loss)),
    ...(hasNetwork ? stepAndStart(networkCoordinatesOf(from), networkCoordinatesOf(to)) : []),
  ];
}

/** The numbers that the shorter vector lacks count as zero. */
export function distanceBetween(a: readonly number[], b: readonly number[]): number {
  if (a.length < b.length) return distanceBetween(b, a);
  return Math.sqrt(a.reduce((sum, value, i) => sum + (value - (b[i] ?? 0)) * (value - (b[i] ?? 0)), 0));
}

/** The `NEIGHBOURS` nearest entries, nearest first; ties by id. */
export function nearest(entries: readonly Entry[], query: readonly number[]): readonly Neighbour[] {
  return entries
    .map((entry) => ({ entry, distance: distanceBetween(entry.vector, query) }))
    .sort((a, b) => a.distance - b.distance || (a.entry.id < b.entry.id ? -1 : 1))
    .slice(0, NEIGHBOURS);
}

/**
 * The mean of measurements, and its margin if they are independent. They are not quite: they share validation rows, and
 * include the trial that led to the proposal.
 */
export function pooled(outcomes: readonly Outcome[]): Outcome {
  return {
    gain: outcomes.reduce((sum, { gain }) => sum + gain, 0) / outcomes.length,
    margin: Math.sqrt(outcomes.reduce((sum, { margin }) => sum + margin * margin, 0)) / outcomes.length,
  };
}
