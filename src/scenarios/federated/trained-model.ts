/** The committed global model, for the ONNX and MLflow exports and for serving. */

import { err, ok } from "#beam/base/index.ts";
import {
  currentTaskOf,
  type LearningTask,
  type ModelSource,
  shapeFor,
  trainedModelOf,
} from "#mabeam/platform/index.ts";
import type { Agreed } from "#mabeam/rounds/index.ts";
import { layersOf, type ReadTrainedModel } from "#ml/learning/index.ts";
import { manifest } from "./manifest.ts";
import type { GlobalModel } from "./model/federation.ts";
import { FEDERATION } from "./model/names.ts";
import { readFederation } from "./readings.ts";

/** The first models are close to the random initial one, and a server would take seconds to replace them. */
const WARM_UP_ROUNDS = 5;

function labelOf(round: number): string {
  return `global model of round ${round}`;
}

export const readGlobalModel: ReadTrainedModel = (nodes) => {
  const { agreed } = readFederation(nodes);
  if (agreed === undefined || agreed.step === 0)
    return err("no round has been committed yet; export at a later time");
  return ok(trainedModelOf(currentTaskOf(nodes[0]), agreed.value.weights, labelOf(agreed.step)));
};

export function globalModelSource({ heldOut }: LearningTask): ModelSource<Agreed<GlobalModel>, Float32Array> {
  return {
    id: manifest.id,
    machine: FEDERATION,
    offer: ({ step, value }) =>
      step < WARM_UP_ROUNDS
        ? undefined
        : { label: labelOf(step), score: value.accuracy, artifact: value.weights },
    load: (weights) => ({ layers: layersOf(shapeFor(heldOut), weights), classScores: "logits" }),
  };
}
