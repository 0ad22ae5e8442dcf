/** Runs the layers of a trained model on one row, and says what that costs. */

import type {
  AdditiveLayer,
  BoostedLayer,
  DecisionTree,
  DenseLayer,
  ForestLayer,
  IntervalTree,
  Layer,
  NeighboursLayer,
} from "./layers.ts";

/** The last layer's outputs. */
export function applyLayers(layers: readonly Layer[], features: ArrayLike<number>): number[] {
  return layers.reduce(applyLayer, Array.from(features));
}

function applyLayer(values: number[], layer: Layer): number[] {
  switch (layer.kind) {
    case "dense":
      return applyDense(layer, values);
    case "rescale":
      return values.map((value, i) => {
        const scaled = (value - (layer.offsets[i] as number)) / (layer.scales[i] as number);
        return Math.max(-layer.clip, Math.min(layer.clip, scaled));
      });
    case "forest":
      return applyForest(layer, values);
    case "neighbours":
      return applyNeighbours(layer, values);
    case "boosted":
      return applyBoosted(layer, values);
    case "additive":
      return applyAdditive(layer, values);
    case "with_squares":
      return [...values, ...values.map((value) => value * value)];
    case "round":
      return values.map(Math.fround);
  }
}

/** It sums in the order of `network.ts`, so both give the same bits. */
function applyDense({ weights, biases, activation }: DenseLayer, values: readonly number[]): number[] {
  const sums = Array.from(biases);
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as number;
    if (value === 0) continue;
    for (let j = 0, at = i * sums.length; j < sums.length; j++, at++)
      sums[j] = (sums[j] as number) + value * (weights[at] as number);
  }
  return activation === "relu" ? sums.map((sum) => Math.max(0, sum)) : sums;
}

function applyForest({ trees, outputs }: ForestLayer, values: readonly number[]): number[] {
  const means = new Array<number>(outputs).fill(0);
  for (let tree of trees) {
    while ("column" in tree) tree = (values[tree.column] as number) <= tree.threshold ? tree.low : tree.high;
    for (let i = 0; i < outputs; i++) means[i] = (means[i] as number) + (tree[i] as number) / trees.length;
  }
  return means;
}

function applyBoosted({ biases, trees }: BoostedLayer, values: readonly number[]): number[] {
  const sums = [...biases];
  for (let { output, root: node } of trees) {
    while (typeof node !== "number") {
      const value = values[node.column] as number;
      let interval = 0;
      while (value > (node.bounds[interval] as number)) interval++;
      node = node.sides[Number.isNaN(value) ? node.missingSide : interval % 2] as IntervalTree;
    }
    sums[output] = (sums[output] as number) + node;
  }
  return sums;
}

function applyAdditive({ biases, terms }: AdditiveLayer, values: readonly number[]): number[] {
  return biases.map((bias, output) =>
    terms.reduce((sum, term, column) => {
      const value = values[column] as number;
      const isMissing = Number.isNaN(value);
      if (term.kind === "category")
        return sum + ((isMissing ? term.missing : term.weights[value])?.[output] ?? 0);
      const centred = isMissing ? 0 : Math.max(term.low, Math.min(term.high, value)) - term.mean;
      return sum + centred * (term.weights[output] ?? 0);
    }, bias),
  );
}

/** Of equally distant rows the earlier counts. */
function applyNeighbours(
  { k, rows, features, outputs }: NeighboursLayer,
  values: readonly number[],
): number[] {
  const nearest: { readonly row: number; readonly distance: number }[] = [];
  for (let row = 0; row < rows; row++) {
    const limit = nearest[k - 1]?.distance ?? Number.POSITIVE_INFINITY;
    let distance = 0;
    for (let i = 0; i < values.length && distance < limit; i++) {
      const difference = (features[row * values.length + i] as number) - (values[i] as number);
      distance += difference * difference;
    }
    if (distance >= limit) continue;
    nearest.splice(nearest.findLastIndex((one) => one.distance <= distance) + 1, 0, { row, distance });
    if (nearest.length > k) nearest.pop();
  }
  const width = outputs.length / rows;
  return Array.from({ length: width }, (_, i) =>
    nearest.reduce((mean, { row }) => mean + (outputs[row * width + i] as number) / nearest.length, 0),
  );
}

/** Operations for one row. For the platform's network it equals `flopsOfForward`. */
export function flopsOfLayers(layers: readonly Layer[]): number {
  return layers.reduce((sum, layer) => sum + flopsOfLayer(layer), 0);
}

function flopsOfLayer(layer: Layer): number {
  switch (layer.kind) {
    case "dense":
      return 2 * layer.weights.length;
    case "rescale":
      return 4 * layer.offsets.length;
    case "forest":
      return layer.trees.reduce((sum, tree) => sum + lowestPathLength(tree) + 2 * layer.outputs, 0);
    case "neighbours":
      return 3 * layer.features.length;
    case "boosted":
      return layer.trees.reduce((sum, { root }) => sum + firstPathLength(root) + 1, 0);
    case "additive":
      return 2 * layer.terms.length * layer.biases.length;
    case "with_squares":
    case "round":
      return 0;
  }
}

/** One path stands for all, so that the estimate costs no more than a prediction. */
function lowestPathLength(tree: DecisionTree): number {
  return "column" in tree ? 1 + lowestPathLength(tree.low) : 0;
}

function firstPathLength(tree: IntervalTree): number {
  return typeof tree === "number" ? 0 : 1 + firstPathLength(tree.sides[0]);
}
