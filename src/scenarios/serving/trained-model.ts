/** The stable version, for the ONNX and MLflow exports. */

import { err, ok } from "#beam/base/index.ts";
import { taskOf, trainedModelOf } from "#mabeam/platform/index.ts";
import { metricOf, type ReadTrainedModel } from "#ml/learning/index.ts";
import { loadModel } from "./model/stored-model.ts";
import { readRegistry } from "./readings.ts";

export const readStableModel: ReadTrainedModel = (nodes) => {
  const [node, stable] = [nodes[0], readRegistry(nodes)?.stable];
  if (node === undefined || stable == null)
    return err("no model version is live yet; export at a later time");
  const task = taskOf(node);
  const source = `version ${stable.version} from ${stable.source}`;
  if ("weights" in stable) return ok(trainedModelOf(task, stable.weights, source));
  return ok({
    source,
    ...loadModel(node, stable),
    preprocessing: task.preprocessing,
    target: task.heldOut.target,
    metrics: stable.score === null ? {} : { [`validation_${metricOf(task.heldOut)}`]: stable.score },
  });
};
