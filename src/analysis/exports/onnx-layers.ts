/** A model's layers as ONNX nodes. Each takes and gives a tensor of shape [batch, width]. */

import type {
  DecisionTree,
  ForestLayer,
  Layer,
  NeighboursLayer,
} from "../../platform/mabeam/learning/index.ts";
import { addAdditive, addBoosted } from "./onnx-boosting.ts";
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
