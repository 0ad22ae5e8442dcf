/**
 * Boosted trees and additive linear models take a missing value as NaN. The trees are one `TreeEnsembleRegressor` of
 * `ai.onnx.ml` opset 3, followed by a softmax for classes. A split on categories is a chain of comparisons whose
 * branches share subtrees. Each leaf has two targets, a whole number and a remainder, because the operator sums in
 * single precision.
 *
 * @format ONNX trees
 */

import { sum } from "../../engine/numeric/index.ts";
import type { AdditiveLayer, BoostedLayer, IntervalTree } from "../../platform/mabeam/learning/index.ts";
import { type OnnxGraph, scalar, TYPE } from "./onnx-graph.ts";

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
export function addBoosted(graph: OnnxGraph, values: string, { biases, trees }: BoostedLayer): string {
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

export function addAdditive(graph: OnnxGraph, values: string, { biases, terms }: AdditiveLayer): string {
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
