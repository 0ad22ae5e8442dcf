/**
 * What all shards and the coordinator of one fit share: bins, class weights, starting scores and the fixed-point format.
 *
 * It is a pure function of the frame, the training rows and the hyperparameters. It is large, so keep it out of process state.
 */

import { assert, mistake } from "#beam/base/index.ts";
import { ln, sum } from "#beam/numeric/index.ts";
import type { Frame } from "../learning/index.ts";
import { type BinnedFrame, binFrame } from "./binning.ts";
import { type FixedPoint, fixedPointFor, powerOfTwoAbove } from "./fixed-point.ts";
import { type Hyperparameters, problemOf } from "./hyperparameters.ts";
import type { BoostedModel, Objective, Tree } from "./model.ts";

/** The weight that a class without training rows is taken to have, which keeps its starting score finite. */
const ABSENT_WEIGHT = 1e-3;

interface Loss {
  readonly objective: Objective;
  /** One starting score for each tree of a round. */
  readonly base: readonly number[];
  /** By class, scaled so that the training rows' weights sum to their number. */
  readonly weights: Float64Array;
  /** Of a row with weight 1. Residuals beyond it are clipped. */
  readonly gradientLimit: number;
  readonly hessianLimit: number;
}

export interface Training extends Loss, FixedPoint {
  readonly hyperparameters: Hyperparameters;
  readonly y: Float64Array;
  readonly binned: BinnedFrame;
}

/** `rows` are the training rows of all shards together. Their bins are cached for as long as this array lives. */
export function prepareTraining(frame: Frame, rows: Uint32Array, hyperparameters: Hyperparameters): Training {
  const problem = problemOf(hyperparameters);
  if (problem !== undefined) mistake(problem);
  assert(rows.length > 0, "boosting needs a training row");
  const { y, target } = frame;
  const format = fixedPointFor(rows.length);
  const loss =
    target.kind === "regression"
      ? squaredError(y, rows, format)
      : crossEntropy(classCounts(y, rows, Math.max(2, target.classes.length)), hyperparameters);
  return { ...loss, ...format, hyperparameters, y, binned: binFrame(frame, rows, hyperparameters.bins) };
}

/** The model made of the first `rounds` rounds of these trees, or of all of them. */
export function modelOf(training: Training, trees: readonly Tree[], rounds?: number): BoostedModel {
  const { objective, base, binned } = training;
  const kept = trees.slice(0, rounds === undefined ? undefined : rounds * base.length);
  return { objective, columns: binned.features.length, base, trees: kept };
}

function squaredError(y: Float64Array, rows: Uint32Array, { gradientUnits }: FixedPoint): Loss {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (let i = 0; i < rows.length; i++) {
    min = Math.min(min, y[rows[i] as number] as number);
    max = Math.max(max, y[rows[i] as number] as number);
  }
  const gradientLimit = max > min ? powerOfTwoAbove(2 * (max - min)) : 1;
  // The mean is summed in fixed point too, so that the order of the rows cannot change it.
  const unit = gradientLimit / gradientUnits;
  let units = 0;
  for (let i = 0; i < rows.length; i++) units += Math.round(((y[rows[i] as number] as number) - min) / unit);
  const base = [min + (units / rows.length) * unit + 0];
  return { objective: "regression", base, weights: Float64Array.of(1), gradientLimit, hessianLimit: 1 };
}

function classCounts(y: Float64Array, rows: Uint32Array, classes: number): Float64Array {
  const counts = new Float64Array(classes);
  for (let i = 0; i < rows.length; i++) (counts[y[rows[i] as number] as number] as number)++;
  return counts;
}

function crossEntropy(counts: Float64Array, { classWeights }: Hyperparameters): Loss {
  const isList = typeof classWeights !== "string";
  assert(!isList || classWeights.length === counts.length, "there is one class weight for each class");
  const given = counts.map((count, k) => {
    if (count === 0) return 0;
    if (isList) return classWeights[k] as number;
    return classWeights === "balanced" ? 1 / count : 1;
  });
  const largest = Math.max(...given);
  assert(largest > 0, "a class with training rows has a weight above 0");
  const rows = sum(counts);
  const total = counts.reduce((sum, count, k) => sum + count * ((given[k] as number) / largest), 0);
  const weights = given.map((weight) => (weight / largest) * (rows / total));
  const priors = Array.from(counts, (count, k) =>
    ln(Math.max(ABSENT_WEIGHT, count * (weights[k] as number)) / rows),
  );
  const isBinary = counts.length === 2;
  return {
    objective: isBinary ? "binary" : "multiclass",
    base: isBinary ? [(priors[1] as number) - (priors[0] as number)] : priors.map((prior) => prior + 0),
    weights,
    gradientLimit: 1,
    hessianLimit: 0.25,
  };
}
