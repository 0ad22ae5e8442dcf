/** k-nearest neighbours by Euclidean distance; of equally distant rows the earlier wins. */

import type { Dataset, Layer } from "#ml/learning/index.ts";
import { decide, type Family, predictRows } from "./family.ts";

export const nearestNeighbours: Family<"k"> = {
  title: "k-NN",
  grid: { k: [1, 3, 5, 9, 15, 25] },
  classScores: "probabilities",
  fitPredict(train, query, { k }) {
    const { rows, featureCount: n, features, labels, targets } = train;
    const values = predictRows(query, (x) => {
      const nearest: { readonly row: number; readonly distance: number }[] = [];
      for (let row = 0; row < rows; row++) {
        const limit = nearest[k - 1]?.distance ?? Number.POSITIVE_INFINITY;
        let distance = 0;
        for (let i = 0; i < n && distance < limit; i++) {
          const difference = (features[row * n + i] as number) - (x[i] as number);
          distance += difference * difference;
        }
        if (distance >= limit) continue;
        nearest.splice(nearest.findLastIndex((one) => one.distance <= distance) + 1, 0, { row, distance });
        if (nearest.length > k) nearest.pop();
      }
      const scores = new Float64Array(train.classCount);
      for (const { row } of nearest) {
        const label = labels[row] as number;
        scores[label] = (scores[label] as number) + (targets?.[row] ?? 1) / nearest.length;
      }
      return decide(train, scores);
    });
    return { values, flops: 3 * rows * n * query.rows, layers: () => [layerOf(train, k)] };
  },
};

function layerOf({ rows, features, classCount, labels, targets }: Dataset, k: number): Layer {
  const outputs = new Float64Array(rows * classCount);
  for (const [row, label] of labels.entries()) outputs[row * classCount + label] = targets?.[row] ?? 1;
  return { kind: "neighbours", k, rows, features, outputs };
}
