/** Histogram gradient boosting by one agent, with the learner that the `boosting` feature runs on all of them. */

import {
  boostedLayerOf,
  DEFAULT_HYPERPARAMETERS,
  fitBoosting,
  outputsOf,
  predictBoostedBatch,
} from "#ml/boosting/index.ts";
import { frameOfDataset } from "#ml/learning/index.ts";
import { decide, type Family } from "./family.ts";

/** Like the other families, it learns the standardised value of a regression. */
const STANDARDISED = { kind: "regression", name: "", mean: 0, deviation: 1 } as const;
/** On a small sample the search through finer bins would cost more than the rows do. */
const ROWS_PER_BIN = 12;
const BINS_MIN = 8;
const ROUNDS_MIN = 3;

export const gradientBoosting: Family<"trees" | "depth" | "rate"> = {
  title: "gradient boosting",
  grid: { trees: [25, 50, 100, 200], depth: [2, 4, 6], rate: [0.1, 0.2, 0.4] },
  classScores: "logits",
  fitPredict(train, query, { trees, depth, rate }) {
    const { columnShare, minLeafRows, bins } = DEFAULT_HYPERPARAMETERS;
    const frame = frameOfDataset(train.targets === undefined ? train : { ...train, target: STANDARDISED });
    const model = fitBoosting(frame, Uint32Array.from(train.labels.keys()), new Uint32Array(), {
      ...DEFAULT_HYPERPARAMETERS,
      // A round has a tree for each of more than two classes. Counting trees keeps the cost the same for any target.
      rounds: Math.max(ROUNDS_MIN, Math.ceil(trees / (train.classCount > 2 ? train.classCount : 1))),
      depth,
      learningRate: rate,
      minLeafRows: Math.min(minLeafRows, Math.ceil(train.rows / 20)),
      bins: Math.min(bins, Math.max(BINS_MIN, Math.floor(train.rows / ROWS_PER_BIN))),
    });
    const outputs = outputsOf(model);
    const scores = new Float64Array(query.rows * outputs);
    predictBoostedBatch(model, query.features, query.rows, scores);
    return {
      values: Float32Array.from({ length: query.rows }, (_, row) =>
        decide(train, scores.subarray(row * outputs, (row + 1) * outputs)),
      ),
      flops: Math.round(
        model.trees.length * depth * (columnShare * train.featureCount * train.rows + query.rows),
      ),
      layers: () => [boostedLayerOf(model)],
    };
  },
};
