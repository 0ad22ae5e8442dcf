/** A boosted model as a layer, which model servers and exports run without loading the learner. */

import type { BoostedLayer, IntervalTree } from "../learning/index.ts";
import { type BoostedModel, LEAF, type Tree } from "./model.ts";

/** Its outputs are a logit for each class, or the value of a regression. */
export function boostedLayerOf({ objective, base, trees }: BoostedModel): BoostedLayer {
  const first = objective === "binary" ? 1 : 0;
  return {
    kind: "boosted",
    biases: first === 0 ? base : [0, ...base],
    trees: trees.map((tree, index) => ({ output: first + (index % base.length), root: subtree(tree, 0) })),
  };
}

function subtree(tree: Tree, node: number): IntervalTree {
  const column = tree.column[node] as number;
  if (column === LEAF) return tree.value[node] as number;
  const at = tree.left[node] as number;
  const [left, right] = [subtree(tree, at), subtree(tree, at + 1)];
  const categories = tree.categories[node];
  if (!categories) {
    const missingSide = tree.missingLeft[node] === 1 ? 0 : 1;
    return { column, bounds: [tree.threshold[node] as number], sides: [left, right], missingSide };
  }
  // Each run of consecutive indices is one interval.
  const bounds = categories.flatMap((index, i) => [
    ...(categories[i - 1] === index - 1 ? [] : [index - 1]),
    ...(categories[i + 1] === index + 1 ? [] : [index]),
  ]);
  return bounds.length === 0 ? right : { column, bounds, sides: [right, left], missingSide: 0 };
}
