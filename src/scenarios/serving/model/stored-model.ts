/** A model as the registry keeps it, and how a replica turns it into something that predicts. */

import { mistake } from "#beam/base/index.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import { MODEL_SOURCES, shapeFor, taskOf } from "#mabeam/platform/index.ts";
import {
  areWeightsOf,
  type Layer,
  layersOf,
  linearLayer,
  type ModelShape,
  type Predictor,
  shapeOfWeights,
  weightCount,
} from "#ml/learning/index.ts";

export type StoredModel =
  /** An agent's network. */
  | { readonly weights: Float32Array }
  /** What the model source with the id `origin` has offered. */
  | { readonly origin: string; readonly artifact: Term; readonly hasWrongOutputs?: boolean };

/** Takes a process's context, or any node. */
export function loadModel(where: Pick<Context, "code">, model: StoredModel): Predictor {
  const shape = shapeFor(taskOf(where).heldOut);
  if ("weights" in model) return { layers: layersOf(shape, model.weights), classScores: "logits" };
  const source = MODEL_SOURCES.valuesIn(where).find(({ id }) => id === model.origin);
  const loaded = source?.load(model.artifact) ?? mistake(`the run has no model source ${model.origin}`);
  return model.hasWrongOutputs ? { ...loaded, layers: [...loaded.layers, wrongOutputs(shape)] } : loaded;
}

/** An off-by-one mistake in the class labels; for a regression, the wrong sign. */
function wrongOutputs({ outputs }: ModelShape): Layer {
  const zeros = new Array<number>(outputs).fill(0);
  return linearLayer(
    zeros.map((_, output) => zeros.with((output + 1) % outputs, outputs === 1 ? -1 : 1)),
    zeros,
  );
}

export function whyUnusable(model: StoredModel, like: ModelShape): string | undefined {
  if (!("weights" in model)) return model.artifact == null ? "the model's artifact is missing" : undefined;
  const { weights } = model;
  const shape = shapeOfWeights(like, weights);
  if (weights.length !== weightCount(shape))
    return `the model has ${weights.length} weights, but this network needs ${weightCount(shape)}`;
  return areWeightsOf(shape, weights) ? undefined : "the model has weights that are too large or not numbers";
}
