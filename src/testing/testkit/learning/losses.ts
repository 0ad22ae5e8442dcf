/** The loss of each row, for tests that compare models. */

import type { Dataset } from "#ml/learning/dataset.ts";
import { lossesOfRows } from "#ml/learning/evaluation.ts";
import type { Model, PackedModel } from "#ml/learning/model.ts";
import { checkFit } from "#ml/learning/training.ts";
import { borrowWorkspace } from "#ml/learning/workspace.ts";

/** The cross-entropy of each row, in nats: what a paired comparison of two models needs. */
export function lossesOf(model: Model | PackedModel, dataset: Dataset): Float64Array {
  checkFit(model, dataset);
  return lossesOfRows(
    borrowWorkspace(model, dataset),
    dataset,
    Uint32Array.from({ length: dataset.rows }, (_, row) => row),
  );
}
