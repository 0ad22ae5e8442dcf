/** The model that the ONNX and MLflow exports write. */

import { err, ok, pluralize } from "#beam/base/index.ts";
import {
  evaluate,
  layersOf,
  metricOf,
  type ReadTrainedModel,
  shapeOfWeights,
  type TrainedModel,
} from "#ml/learning/index.ts";
import { currentTaskOf } from "../setup/handwriting.ts";
import { type LearningTask, shapeFor } from "../setup/task.ts";
import { readAgentStates } from "./team.ts";

/** The platform's network with these weights, and its score on the validation rows. */
export function trainedModelOf(task: LearningTask, weights: Float32Array, source: string): TrainedModel {
  const { heldOut, preprocessing } = task;
  const shape = shapeOfWeights(shapeFor(heldOut), weights);
  const { accuracy, loss } = evaluate(
    { shape, weights, velocity: new Float32Array(weights.length) },
    heldOut,
  );
  return {
    source,
    layers: layersOf(shape, weights),
    classScores: "logits",
    preprocessing,
    target: heldOut.target,
    metrics: { [`validation_${metricOf(heldOut)}`]: accuracy, validation_loss: loss },
  };
}

/** An agent's last reported score belongs to an older model, so each is measured again. */
export const readBestModel: ReadTrainedModel = (nodes) => {
  const agents = [...readAgentStates(nodes).values()].map(({ learnt }) => learnt);
  const task = currentTaskOf(nodes[0]);
  const [best] = agents
    .filter(({ tasks }) => tasks > 0)
    .map((learnt) => ({ ...learnt, score: evaluate(learnt.model, task.heldOut) }))
    .sort((a, b) => b.score.accuracy - a.score.accuracy || a.score.loss - b.score.loss);
  if (best === undefined) return err("no running agent has trained a model yet; export at a later time");
  return ok(trainedModelOf(task, best.model.weights, `${best.agent} after ${pluralize(best.tasks, "task")}`));
};
