/** The exports of a run's trained model. Like the others, they touch nothing and give the same bytes for the same run. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { Run } from "../run/run.ts";
import { fileNameOf } from "./export-format.ts";
import { mlflowFiles } from "./mlflow.ts";
import { writeOnnx } from "./onnx.ts";
import type { Bytes } from "./protobuf.ts";

export interface ExportFolder {
  readonly name: string;
  /** By path within the folder. */
  readonly files: Readonly<Record<string, Bytes>>;
}

function noModel(id: string): string {
  return `${id} has no model to export; use platform or a scenario built on it, such as serving`;
}

/** Known before the scenario runs. */
export function whyNoModel({ id, trainedModel }: Scenario): string | undefined {
  return trainedModel === undefined ? noModel(id) : undefined;
}

/**
 * `platform` and the scenarios built on it export their model as it is at `--until`. With `serving` that is the stable
 * version, else with `federated` the global model, else with `boosting` the finished model, and else with `automl` the
 * best pipeline. Without these, it is the model of the running agent with the best validation score. The metadata
 * gives the source and the score.
 *
 * @format ONNX
 */
function writeModel({ world }: Run): Result<{ onnx: Bytes; metadata: Record<string, string | number> }> {
  const { scenario, nodes, parameters, resources, seed, nowUs } = world;
  const model = scenario.trainedModel?.(nodes, { parameters, resources }) ?? err(noModel(scenario.id));
  if (!model.ok) return model;
  const { source, metrics } = model.value;
  const metadata = { scenario: scenario.id, seed, virtual_time_s: nowUs / 1_000_000, source, ...metrics };
  const texts = Object.entries(metadata).map(([key, value]) => [key, String(value)]);
  return ok({ onnx: writeOnnx(model.value, Object.fromEntries(texts)), metadata });
}

export function exportOnnx(run: Run): Result<Bytes> {
  const written = writeModel(run);
  return written.ok ? ok(written.value.onnx) : written;
}

export function mlflowFolderName(run: Run): string {
  return fileNameOf(run, "-mlflow");
}

export function exportMlflow(run: Run): Result<ExportFolder> {
  const written = writeModel(run);
  if (!written.ok) return written;
  return ok({
    name: mlflowFolderName(run),
    files: mlflowFiles(written.value.onnx, written.value.metadata),
  });
}
