/** The run's model for the ONNX and MLflow exports, and its trees for serving. */

import { ok, pluralize } from "#beam/base/index.ts";
import { type LearningTask, type ModelOffer, type ModelSource, taskOf } from "#mabeam/platform/index.ts";
import { type BoostedModel, bestRounds, boostedLayerOf, type Tree } from "#ml/boosting/index.ts";
import {
  type FrameTask,
  frameOfDataset,
  type Layer,
  type Predictor,
  type ReadTrainedModel,
} from "#ml/learning/index.ts";
import { type LinearModel, scoreOf } from "#ml/scoring/index.ts";
import { manifest } from "./manifest.ts";
import { fingerprintOf } from "./model/events.ts";
import type { Agreed } from "./model/machine.ts";
import { BOOSTING } from "./model/names.ts";
import { modelFileOf, treePredictor } from "./model-file/of-run.ts";
import { predictBatch, type Predictor as StoredPredictor } from "./model-file/predictor.ts";

const NOT_NEGATIVE: Layer = {
  kind: "dense",
  weights: Float64Array.of(1),
  biases: Float64Array.of(0),
  activation: "relu",
};

/** They give a logit for each class, or a value in the target's own units. */
function layersOf({ model, output }: StoredPredictor): readonly Layer[] {
  const first = model.kind === "linear" ? additiveLayerOf(model) : boostedLayerOf(model);
  return output.task === "regression" && output.isNonNegative ? [first, NOT_NEGATIVE] : [first];
}

function additiveLayerOf({ link, intercepts, terms }: LinearModel): Layer {
  // The sum of a logistic model is the logit of the second class.
  const placed = (weights: readonly number[]): readonly number[] =>
    link === "logistic" ? [0, ...weights] : weights;
  return {
    kind: "additive",
    biases: placed(intercepts),
    terms: terms.map((term) =>
      term.kind === "number"
        ? { ...term, weights: placed(term.weights) }
        : { ...term, weights: term.weights.map(placed), missing: placed(term.missing) },
    ),
  };
}

/** The frame of the digits is the network's input, so they need no frame of their own. */
function predictorOf({ frameTask }: LearningTask, layers: readonly Layer[]): Predictor {
  return { layers, classScores: "logits", ...(frameTask && { frameTask }) };
}

/** The same model as in the model file. */
export const readFinalModel: ReadTrainedModel = (nodes) => {
  const file = modelFileOf(nodes);
  if (!file.ok) return file;
  const task = taskOf(nodes[0]);
  const { target } = task.heldOut;
  const { model, training } = file.value;
  const name = model.kind === "linear" ? "the linear model" : pluralize(model.trees.length, "boosted tree");
  return ok({
    source: `${name}, fitted on ${training.rows} rows`,
    ...predictorOf(task, layersOf(file.value)),
    preprocessing: task.preprocessing,
    target: target?.kind === "regression" ? { ...target, mean: 0, deviation: 1 } : target,
    metrics: {
      [`validation_${training.metric}`]: training.validation,
      [`test_${training.metric}`]: training.test,
    },
  });
};

/**
 * Offers the fit after 1, 2, 4 … rounds and at its end. The refit is not offered: it has learnt the validation rows, so no canary
 * could judge it.
 */
export function boostedTreesSource(
  task: LearningTask,
  { frame, train }: FrameTask,
): ModelSource<Agreed, BoostedModel> {
  // Both results are pure, so remembering them changes no run. A tree belongs to one model that ends with it.
  const offers = new WeakMap<Tree, ModelOffer<BoostedModel>>();
  const loaded = new WeakMap<BoostedModel, Predictor>();
  const offerOf = (model: BoostedModel): ModelOffer<BoostedModel> => ({
    label: `${pluralize(model.trees.length, "tree")}, ${fingerprintOf(model)}`,
    score: validationScoreOf(task, treePredictor(frame, train, model)),
    artifact: model,
  });
  return {
    id: manifest.id,
    machine: BOOSTING,
    offer({ phase, fit }) {
      if (fit === null) return undefined;
      const { model, hyperparameters, validationLosses } = fit;
      const best = bestRounds(hyperparameters, validationLosses);
      const rounds = phase === "fit" && best > 0 ? 1 << (31 - Math.clz32(best)) : best;
      const count = rounds * model.base.length;
      const last = model.trees[count - 1];
      if (last === undefined) return undefined;
      const offer = offers.get(last) ?? offerOf({ ...model, trees: model.trees.slice(0, count) });
      offers.set(last, offer);
      return offer;
    },
    load(model) {
      const predictor =
        loaded.get(model) ??
        predictorOf(task, [...layersOf(treePredictor(frame, train, model)), ...standardising(task)]);
      loaded.set(model, predictor);
      return predictor;
    },
  };
}

/** A model server takes every regression's output for a standardised value. */
function standardising({ heldOut: { target } }: LearningTask): readonly Layer[] {
  if (target?.kind !== "regression") return [];
  const [offsets, scales] = [Float64Array.of(target.mean), Float64Array.of(target.deviation)];
  return [{ kind: "rescale", offsets, scales, clip: Number.MAX_VALUE }];
}

/** On the platform's validation rows and with R² at least 0, as other sources score their models. */
function validationScoreOf(
  { heldOut, frameTask, heldOutFrameRows }: LearningTask,
  predictor: StoredPredictor,
): number {
  const rows = heldOutFrameRows?.subarray(0, heldOut.rows) ?? Uint32Array.from(heldOut.labels.keys());
  const frame = frameTask?.frame ?? frameOfDataset(heldOut);
  return Math.max(
    0,
    scoreOf(frame, rows, (row, out) => predictBatch(predictor, row, 1, out)),
  );
}
