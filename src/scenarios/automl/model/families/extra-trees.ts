/**
 * Extremely randomised trees (Geurts et al. 2006): a forest in which each node takes the best of a few random splits.
 * The criterion is the variance of the targets, which for one-hot classes is the Gini impurity.
 */

import { nextIndex, nextOpenUnit, type UniformSource } from "#beam/numeric/index.ts";
import type { Dataset, DecisionTree } from "#ml/learning/index.ts";
import { decide, type Family, predictRows } from "./family.ts";

type Cut = { readonly column: number; readonly threshold: number };

const CUTS_MIN = 4;

export const extraTrees: Family<"trees" | "depth"> = {
  title: "extra trees",
  grid: { trees: [3, 6, 12, 24], depth: [3, 6, 9, 14] },
  classScores: "probabilities",
  fitPredict(train, query, { trees, depth }, source) {
    const all = Array.from(train.labels.keys());
    const forest = Array.from({ length: trees }, () => grow(train, all, depth, source));
    const values = predictRows(query, (x) => {
      const scores = new Float64Array(train.classCount);
      for (let tree of forest) {
        while ("column" in tree) tree = (x[tree.column] as number) <= tree.threshold ? tree.low : tree.high;
        for (let i = 0; i < scores.length; i++)
          scores[i] = (scores[i] as number) + (tree[i] as number) / trees;
      }
      return decide(train, scores);
    });
    return {
      values,
      flops: trees * depth * (6 * cutsFor(train) * train.rows + query.rows),
      layers: () => [{ kind: "forest", trees: forest, outputs: train.classCount }],
    };
  },
};

/** The usual defaults: √n columns for classes, a third for values. */
function cutsFor({ featureCount, targets }: Dataset): number {
  return Math.max(CUTS_MIN, Math.round(targets === undefined ? Math.sqrt(featureCount) : featureCount / 3));
}

function grow(data: Dataset, rows: readonly number[], depth: number, source: UniformSource): DecisionTree {
  const { featureCount: n, features, labels, targets } = data;
  const sums = new Float64Array(data.classCount);
  for (const row of rows)
    sums[labels[row] as number] = (sums[labels[row] as number] as number) + (targets?.[row] ?? 1);
  const isPure = targets === undefined ? sums.includes(rows.length) : rows.length < 2;
  const cut = depth === 0 || isPure ? undefined : bestCut(data, rows, sums, source);
  if (cut === undefined) return sums.map((sum) => sum / rows.length);
  const low: number[] = [];
  const high: number[] = [];
  for (const row of rows)
    ((features[row * n + cut.column] as number) <= cut.threshold ? low : high).push(row);
  return { ...cut, low: grow(data, low, depth - 1, source), high: grow(data, high, depth - 1, source) };
}

function bestCut(
  data: Dataset,
  rows: readonly number[],
  sums: Float64Array,
  source: UniformSource,
): Cut | undefined {
  const { featureCount: n, features, labels, targets } = data;
  const lowSums = new Float64Array(sums.length);
  let best: Cut | undefined;
  let bestGain = -1;
  for (let tries = cutsFor(data); tries > 0; tries--) {
    const column = nextIndex(source, n);
    let least = Number.POSITIVE_INFINITY;
    let most = Number.NEGATIVE_INFINITY;
    for (const row of rows) {
      const x = features[row * n + column] as number;
      if (x < least) least = x;
      if (x > most) most = x;
    }
    const threshold = least + nextOpenUnit(source) * (most - least);
    if (threshold >= most) continue;
    let lowCount = 0;
    lowSums.fill(0);
    for (const row of rows) {
      if ((features[row * n + column] as number) > threshold) continue;
      const label = labels[row] as number;
      lowSums[label] = (lowSums[label] as number) + (targets?.[row] ?? 1);
      lowCount++;
    }
    let gain = 0;
    for (let i = 0; i < sums.length; i++) {
      const low = lowSums[i] as number;
      const high = (sums[i] as number) - low;
      gain += (low * low) / lowCount + (high * high) / (rows.length - lowCount);
    }
    if (gain <= bestGain) continue;
    best = { column, threshold };
    bestGain = gain;
  }
  return best;
}
