/** The replicated service: a model registry that promotes a model if it is more accurate than the one in service. */

import type { Term } from "#beam/kernel/index.ts";
import type { Service } from "#mabeam/pbft/index.ts";

export type ModelVersion = { readonly version: number; readonly digest: string; readonly accuracy: number };

export function isModelVersion(term: Term): term is ModelVersion {
  return typeof term === "object" && term !== null && "accuracy" in term;
}

/** Its state, and the result of every request, is the promoted model. It takes the trainer's word for a model's accuracy. */
export const MODEL_REGISTRY: Service = (promoted, model) => {
  const isBetter = isModelVersion(model) && (!isModelVersion(promoted) || model.accuracy > promoted.accuracy);
  const state = isBetter ? model : promoted;
  return { state, result: state };
};

export function describeOperation(operation: Term): string {
  if (isModelVersion(operation)) return `model ${operation.version}`;
  return operation === undefined ? "a no-op" : "a forged request";
}
