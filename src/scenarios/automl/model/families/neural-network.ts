/** The platform's network with one hidden layer, trained from scratch by SGD with momentum. */

import {
  emptyPredictions,
  evaluate,
  flopsOfForward,
  initModel,
  layersOf,
  startBatches,
  trainSteps,
} from "#ml/learning/index.ts";
import type { Family } from "./family.ts";

const BATCH_SIZE = 16;
const MOMENTUM = 0.9;

export const neuralNetwork: Family<"hidden" | "rate" | "epochs"> = {
  title: "neural network",
  grid: { hidden: [8, 16, 32], rate: [0.003, 0.01, 0.03, 0.1], epochs: [3, 6, 12] },
  classScores: "logits",
  fitPredict(train, query, { hidden, rate, epochs }, source) {
    const shape = { inputs: train.featureCount, hidden, outputs: train.classCount };
    const options = {
      learningRate: rate,
      momentum: MOMENTUM,
      batchSize: BATCH_SIZE,
      steps: Math.ceil((epochs * train.rows) / BATCH_SIZE),
      cursor: startBatches(train.rows, source),
    };
    // After a divergence this is the untrained model, which scores accordingly.
    const { model, flops } = trainSteps(initModel(shape, source), train, options, source);
    const values = emptyPredictions(query);
    evaluate(model, query, values);
    return {
      values,
      flops: flops + flopsOfForward(shape, query.rows),
      layers: () => layersOf(shape, model.weights),
    };
  },
};
