/** A model's layers as ONNX nodes. Each takes and gives a tensor of shape [batch, width]. */

/**
 * Boosted trees and additive linear models take a missing value as NaN. The trees are one `TreeEnsembleRegressor` of
 * `ai.onnx.ml` opset 3, followed by a softmax for classes. A split on categories is a chain of comparisons whose
 * branches share subtrees. Each leaf has two targets, a whole number and a remainder, because the operator sums in
 * single precision.
 *
 * @format ONNX trees
 */

import { sum } from "#beam/numeric/index.ts";
import type {
  AdditiveLayer,
  BoostedLayer,
  DecisionTree,
  ForestLayer,
  IntervalTree,
  Layer,
  NeighboursLayer,
} from "#ml/learning/index.ts";
import { type NumberType, type OnnxGraph, scalar, secondAxis, TYPE } from "./onnx-graph.ts";

/** Only dense layers may be in single precision. */
export function addLayer(graph: OnnxGraph, values: string, layer: Layer, type: NumberType): string {
  switch (layer.kind) {
    case "dense": {
      const { weights, biases, activation } = layer;
      const matrix = graph.numbers(type, weights, [weights.length / biases.length, biases.length]);
      const sums = graph.node("Gemm", [values, matrix, graph.numbers(type, biases)]);
      return activation === "relu" ? graph.node("Relu", [sums]) : sums;
    }
    case "rescale": {
      const centred = graph.node("Sub", [values, graph.numbers(type, layer.offsets)]);
      const scaled = graph.node("Div", [centred, graph.numbers(type, layer.scales)]);
      return graph.node("Clip", [scaled, scalar(graph, -layer.clip), scalar(graph, layer.clip)]);
    }
    case "with_squares":
      return graph.node("Concat", [values, graph.node("Mul", [values, values])], { axis: 1 });
    case "round":
      return graph.node("Cast", [graph.node("Cast", [values], { to: TYPE.float })], { to: type });
    case "forest":
      return addForest(graph, values, layer);
    case "boosted":
      return addBoosted(graph, values, layer);
    case "additive":
      return addAdditive(graph, values, layer);
    case "neighbours":
      return addNeighbours(graph, values, layer);
  }
}

interface TreeNode {
  readonly depth: number;
  readonly column: number;
  readonly threshold: number;
  readonly low: number;
  readonly high: number;
  readonly outputs: Float64Array;
}

/**
 * Walks all trees one level at a time; a leaf is its own child. ONNX's tree ensemble operator would be shorter, but its
 * thresholds and outputs are in single precision.
 */
function addForest(graph: OnnxGraph, values: string, { trees, outputs }: ForestLayer): string {
  const nodes: TreeNode[] = [];
  const none = new Float64Array(outputs);
  const add = (tree: DecisionTree, depth: number): number => {
    if (!("column" in tree))
      return (
        nodes.push({ depth, column: 0, threshold: 0, low: nodes.length, high: nodes.length, outputs: tree }) -
        1
      );
    const [low, high] = [add(tree.low, depth + 1), add(tree.high, depth + 1)];
    return (
      nodes.push({ depth, column: tree.column, threshold: tree.threshold, low, high, outputs: none }) - 1
    );
  };
  const roots = graph.numbers(
    TYPE.int64,
    trees.map((tree) => add(tree, 0)),
  );
  const table = (field: Exclude<keyof TreeNode, "outputs">, type: NumberType = TYPE.int64): string =>
    graph.numbers(
      type,
      nodes.map((node) => node[field]),
    );
  const [column, threshold, low, high] = [
    table("column"),
    table("threshold", TYPE.double),
    table("low"),
    table("high"),
  ];
  const rows = graph.node("Gather", [graph.node("Shape", [values]), graph.numbers(TYPE.int64, [0])]);
  let at = graph.node("Expand", [
    roots,
    graph.node("Concat", [rows, graph.numbers(TYPE.int64, [trees.length])], { axis: 0 }),
  ]);
  const depth = nodes.reduce((deepest, node) => Math.max(deepest, node.depth), 1);
  for (let level = 0; level < depth; level++) {
    const lookUp = (name: string): string => graph.node("Gather", [name, at]);
    const value = graph.node("GatherElements", [values, lookUp(column)], { axis: 1 });
    at = graph.node("Where", [graph.node("Greater", [value, lookUp(threshold)]), lookUp(high), lookUp(low)]);
  }
  const leaves = graph.numbers(
    TYPE.double,
    nodes.flatMap((node) => [...node.outputs]),
    [nodes.length, outputs],
  );
  return meanOfRows(graph, leaves, at, trees.length);
}

/** |x − row|² is ranked without |x|², which is the same for all rows. */
function addNeighbours(
  graph: OnnxGraph,
  values: string,
  { k, rows, features, outputs }: NeighboursLayer,
): string {
  const width = features.length / rows;
  const squares = Array.from({ length: rows }, (_, row) =>
    features.subarray(row * width, (row + 1) * width).reduce((sum, x) => sum + x * x, 0),
  );
  const matrix = graph.node("Cast", [graph.numbers(TYPE.float, features, [rows, width])], {
    to: TYPE.double,
  });
  const doubled = graph.node("Mul", [values, scalar(graph, -2)]);
  const distances = graph.node("Gemm", [doubled, matrix, graph.numbers(TYPE.double, squares)], { transB: 1 });
  const count = Math.min(k, rows);
  const nearest = graph.smallest(distances, count);
  return meanOfRows(
    graph,
    graph.numbers(TYPE.double, outputs, [rows, outputs.length / rows]),
    nearest,
    count,
  );
}

function meanOfRows(graph: OnnxGraph, table: string, indices: string, count: number): string {
  const sums = graph.node("ReduceSum", [graph.node("Gather", [table, indices]), secondAxis(graph)], {
    keepdims: 0,
  });
  return graph.node("Div", [sums, scalar(graph, count)]);
}

/** Whole numbers up to this are exact in single precision, with room for the rounding of each leaf. */
const EXACT_SINGLE = 2 ** 23;

interface EnsembleNode {
  readonly tree: number;
  readonly id: number;
  readonly column: number;
  /** A leaf has its value here. */
  readonly value: number;
  /** The children for `x ≤ value` and for the rest; null in a leaf. */
  readonly children: readonly [number, number] | null;
  readonly missingIsTrue: boolean;
}

/**
 * One `TreeEnsembleRegressor`. It rounds its sums to single precision, which would spoil a small prediction of a target
 * with a large mean, and could tie two classes. So each leaf is a whole number of units, whose sums are exact, and a remainder.
 */
function addBoosted(graph: OnnxGraph, values: string, { biases, trees }: BoostedLayer): string {
  const outputs = biases.length;
  // The operator needs a tree, and a model without a round has none.
  const all = trees.length > 0 ? trees : [{ output: 0, root: 0 }];
  const flat = all.map(({ root }, tree) => flattened(root, tree));
  const largest = flat.map((one) =>
    one.reduce((most, { children, value }) => (children ? most : Math.max(most, Math.abs(value))), 0),
  );
  const unit = sum(largest) / EXACT_SINGLE || 1;
  const nodes = flat.flat();
  const leaves = nodes.filter(({ children }) => children === null);
  const ofNodes = (read: (node: EnsembleNode) => number) => ({ integers: nodes.map(read) });
  const sums = graph.node("TreeEnsembleRegressor", [values], {
    n_targets: 2 * outputs,
    nodes_treeids: ofNodes(({ tree }) => tree),
    nodes_nodeids: ofNodes(({ id }) => id),
    nodes_featureids: ofNodes(({ column }) => column),
    nodes_modes: { texts: nodes.map(({ children }) => (children ? "BRANCH_LEQ" : "LEAF")) },
    nodes_values_as_tensor: { doubles: nodes.map(({ children, value }) => (children ? value : 0)) },
    nodes_truenodeids: ofNodes(({ children }) => children?.[0] ?? 0),
    nodes_falsenodeids: ofNodes(({ children }) => children?.[1] ?? 0),
    nodes_missing_value_tracks_true: ofNodes(({ missingIsTrue }) => Number(missingIsTrue)),
    target_treeids: { integers: leaves.flatMap(({ tree }) => [tree, tree]) },
    target_nodeids: { integers: leaves.flatMap(({ id }) => [id, id]) },
    target_ids: {
      integers: leaves.flatMap(({ tree }) => [0, outputs].map((first) => first + (all[tree]?.output ?? 0))),
    },
    target_weights_as_tensor: {
      doubles: leaves.flatMap(({ value }) => [
        Math.round(value / unit),
        value / unit - Math.round(value / unit),
      ]),
    },
  });
  const doubles = graph.node("Cast", [sums], { to: TYPE.double });
  const halves = [0, outputs].map((first) =>
    columnsOf(
      graph,
      doubles,
      biases.map((_, output) => first + output),
    ),
  );
  const scaled = graph.node("Mul", [graph.node("Add", halves), scalar(graph, unit)]);
  return graph.node("Add", [scaled, graph.numbers(TYPE.double, biases)]);
}

/**
 * In the order of their ids. A split with several bounds is a chain of comparisons that share its two subtrees. The set
 * comparison of the newer `TreeEnsemble` is no alternative: ONNX Runtime copies a subtree for each member of the set.
 */
function flattened(root: IntervalTree, tree: number): readonly EnsembleNode[] {
  const nodes: EnsembleNode[] = [];
  const add = (node: IntervalTree): number => {
    const first = nodes.length;
    if (typeof node === "number")
      return (
        nodes.push({ tree, id: first, column: 0, value: node, children: null, missingIsTrue: false }) - 1
      );
    const { column, bounds, missingSide } = node;
    nodes.length += bounds.length;
    const sides = node.sides.map(add);
    for (const [i, value] of bounds.entries()) {
      const next = i + 1 < bounds.length ? first + i + 1 : (sides[(i + 1) % 2] as number);
      const children = [sides[i % 2] as number, next] as const;
      nodes[first + i] = {
        tree,
        id: first + i,
        column,
        value,
        children,
        missingIsTrue: i % 2 === missingSide,
      };
    }
    return first;
  };
  add(root);
  return nodes;
}

function columnsOf(graph: OnnxGraph, values: string, indices: readonly number[]): string {
  return graph.node("Gather", [values, graph.numbers(TYPE.int64, indices)], { axis: 1 });
}

function addAdditive(graph: OnnxGraph, values: string, { biases, terms }: AdditiveLayer): string {
  return terms.reduce(
    (sums, term, column) =>
      graph.node("Add", [sums, addTerm(graph, columnsOf(graph, values, [column]), term, biases.length)]),
    graph.numbers(TYPE.double, biases),
  );
}

function addTerm(
  graph: OnnxGraph,
  value: string,
  term: AdditiveLayer["terms"][number],
  outputs: number,
): string {
  const orIfMissing = (present: string, instead: number): string =>
    graph.node("Where", [graph.node("Equal", [value, value]), present, scalar(graph, instead)]);
  const padded = (weights: readonly number[]): number[] =>
    Array.from({ length: outputs }, (_, output) => weights[output] ?? 0);
  if (term.kind === "number") {
    const clipped = graph.node("Clip", [value, scalar(graph, term.low), scalar(graph, term.high)]);
    const centred = orIfMissing(graph.node("Sub", [clipped, scalar(graph, term.mean)]), 0);
    return graph.node("Mul", [centred, graph.numbers(TYPE.double, padded(term.weights))]);
  }
  // The last two rows are for an index beyond the lists and for a missing value.
  const rows = [...term.weights, [], term.missing];
  const row = orIfMissing(graph.node("Min", [value, scalar(graph, rows.length - 2)]), rows.length - 1);
  const table = graph.numbers(TYPE.double, rows.flatMap(padded), [rows.length, outputs]);
  return graph.node("GatherND", [table, graph.node("Cast", [row], { to: TYPE.int64 })]);
}
