/**
 * Changes the number of hidden units of a trained network.
 *
 * Invariants
 * - A unit keeps its position, and a new unit's weights depend on its position alone. Agents that resize at different times
 *   so have corresponding units, and can go on averaging.
 * - Growing does not change the outputs.
 */

import { createPrng } from "#beam/base/index.ts";
import { choleskyFactor, sample, solveLowerInPlace, solveUpperInPlace } from "#beam/numeric/index.ts";
import { flopsOfForward } from "./cost.ts";
import type { Dataset } from "./dataset.ts";
import {
  areWeightsOf,
  averageWeights,
  layoutOf,
  type Model,
  type ModelShape,
  type PackedModel,
  weightCount,
} from "./model.ts";

type Weights = Float64Array | Float32Array;

/** Shrinking fits the remaining units on at most this many rows. */
const REFIT_ROWS = 512;
/** The ridge penalty of that fit, as a share of the units' mean sum of squares. */
const REFIT_PENALTY = 0.01;

/** `like` with the width that these weights have; `like` itself if no width fits them. */
export function shapeOfWeights(like: ModelShape, { length }: Weights): ModelShape {
  const hidden = (length - like.outputs) / (like.inputs + 1 + like.outputs);
  return hidden !== like.hidden && Number.isInteger(hidden) && hidden >= 1 ? { ...like, hidden } : like;
}

/** The model with other weights, which may be of another width. */
export function withWeights(model: PackedModel, weights: Float32Array): PackedModel {
  const shape = shapeOfWeights(model.shape, weights);
  if (shape === model.shape) return { ...model, weights };
  return { shape, weights, velocity: new Float32Array(weights.length) };
}

/** The numbers of the first `hidden` units, and zeros for further ones. */
function laidOut<W extends Weights>(values: W, shape: ModelShape, hidden: number): W {
  const [from, to] = [layoutOf(shape), layoutOf({ ...shape, hidden })];
  const kept = Math.min(shape.hidden, hidden);
  const next = values instanceof Float32Array ? new Float32Array(to.length) : new Float64Array(to.length);
  // The hidden biases follow the inputs' runs as one more.
  for (let input = 0; input <= shape.inputs; input++)
    next.set(values.subarray(input * shape.hidden, input * shape.hidden + kept), input * hidden);
  next.set(values.subarray(from.output, from.output + kept * shape.outputs), to.output);
  next.set(values.subarray(from.outputBias), to.outputBias);
  return next as W;
}

/** Adds units that have random inputs and no effect on the outputs yet, or cuts the last ones off. */
export function weightsAtWidth<W extends Weights>(like: ModelShape, weights: W, hidden: number): W {
  const shape = shapeOfWeights(like, weights);
  if (shape.hidden === hidden) return weights;
  const next = laidOut(weights, shape, hidden);
  const normal = { kind: "normal", mean: 0, deviation: Math.sqrt(2 / shape.inputs) } as const;
  for (let unit = shape.hidden; unit < hidden; unit++) {
    const source = createPrng("hidden unit", unit);
    for (let input = 0; input < shape.inputs; input++) next[input * hidden + unit] = sample(normal, source);
  }
  return next;
}

/**
 * Gossip averaging while the team changes its width. A narrower peer is grown first. A wider one is left out, because
 * cutting it would damage it; one of the two is about to follow the other.
 */
export function averageWithPeer(mine: PackedModel, theirs: Float32Array): PackedModel {
  if (theirs.length > mine.weights.length) return mine;
  return averageWeights(mine, weightsAtWidth(mine.shape, theirs, mine.shape.hidden));
}

/** The model at another width. When it shrinks, the remaining units take over what the others did on the dataset's rows. */
export function resized<M extends Model | PackedModel>(
  model: M,
  hidden: number,
  dataset: Dataset,
): { readonly model: M; readonly flops: number } {
  const { shape, adam } = model;
  if (hidden === shape.hidden) return { model, flops: 0 };
  const weights = weightsAtWidth(shape, model.weights, hidden);
  const next = {
    ...model,
    shape: { ...shape, hidden },
    weights,
    velocity: laidOut(model.velocity, shape, hidden),
    ...(adam && { adam: { ...adam, squares: laidOut(adam.squares, shape, hidden) } }),
  };
  if (hidden > shape.hidden) return { model: next, flops: weightCount(next.shape) };
  const rows = Math.min(dataset.rows, REFIT_ROWS);
  const fitted = refitted(model, next, dataset, rows);
  const flops = flopsOfForward(shape, rows) + hidden * hidden * (rows + hidden);
  return { model: areWeightsOf(next.shape, fitted) ? { ...next, weights: fitted } : next, flops };
}

/** The hidden units' values for one row. */
function activationsOf({ shape, weights }: Model | PackedModel, { features }: Dataset, row: number) {
  const { inputs, hidden } = shape;
  const sums = Float64Array.from(weights.subarray(inputs * hidden, (inputs + 1) * hidden));
  for (let input = 0; input < inputs; input++) {
    const x = features[row * inputs + input] as number;
    if (x !== 0) addScaled(sums, x, weights.subarray(input * hidden));
  }
  return sums.map((sum) => Math.max(0, sum));
}

function addScaled(sums: Float64Array, factor: number, terms: Weights): void {
  for (let i = 0; i < sums.length; i++) sums[i] = (sums[i] as number) + factor * (terms[i] as number);
}

/** Ridge regression of the dropped units' share of each output on the remaining units and the bias. */
function refitted(wide: Model | PackedModel, cut: Model | PackedModel, dataset: Dataset, rows: number) {
  const { hidden, outputs } = cut.shape;
  const size = hidden + 1;
  const gram = new Float64Array(size * size);
  const sides = Array.from({ length: outputs }, () => new Float64Array(size));
  const wideOutputs = wide.weights.subarray(layoutOf(wide.shape).output);
  for (let taken = 0; taken < rows; taken++) {
    const units = activationsOf(wide, dataset, Math.floor((taken * dataset.rows) / rows));
    const lost = new Float64Array(outputs);
    for (let unit = hidden; unit < units.length; unit++)
      addScaled(lost, units[unit] as number, wideOutputs.subarray(unit * outputs));
    // The output biases follow the units' runs as one more, so the bias is a unit that is always 1.
    const kept = units.slice(0, size).fill(1, hidden);
    for (const [unit, value] of kept.entries())
      if (value !== 0) addScaled(gram.subarray(unit * size, (unit + 1) * size), value, kept);
    for (const [output, side] of sides.entries()) addScaled(side, lost[output] as number, kept);
  }
  const diagonal = Array.from({ length: size }, (_, unit) => unit * (size + 1));
  const penalty = (REFIT_PENALTY * diagonal.reduce((sum, at) => sum + (gram[at] as number), 0)) / size;
  for (const at of diagonal) gram[at] = (gram[at] as number) + penalty;
  const factor = choleskyFactor(gram, size);
  const weights = cut.weights.slice();
  if (factor === undefined) return weights;
  const first = layoutOf(cut.shape).output;
  for (const [output, side] of sides.entries()) {
    solveLowerInPlace(factor, side);
    solveUpperInPlace(factor, side);
    for (const [unit, change] of side.entries()) {
      const at = first + unit * outputs + output;
      weights[at] = (weights[at] as number) + change;
    }
  }
  return weights;
}
