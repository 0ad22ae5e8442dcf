/** The page's side of reading a model file and of predicting. Each request has a worker of its own, so that it can be cancelled. */

import type { Result } from "#beam/base/index.ts";
import type { WorkbookFacts } from "#worker/attachments/table-file.ts";
import type { ReadingChoice } from "#worker/attachments/table-name.ts";
import { connectWorker, READER } from "#worker/connect-worker.ts";
import type { ModelFile } from "../../model-file/model-file.ts";
import type { PredictionSummary } from "../../model-file/predict-csv.ts";

export interface ModelFacts {
  readonly kind: ModelFile["model"]["kind"];
  readonly target: string;
  readonly training: ModelFile["training"];
}

export interface Predictions extends PredictionSummary {
  readonly csv: Blob;
  readonly workbook?: WorkbookFacts | undefined;
}

export interface WorkerRequest extends ReadingChoice {
  readonly model: Blob;
  /** Without it, the model is only checked. */
  readonly table?: Blob;
  readonly sheet?: string | undefined;
}

export type Predict = (request: WorkerRequest) => Promise<Result<unknown>>;

/** It never rejects. After an abort it never settles. */
async function ask<T>(
  request: WorkerRequest,
  signal: AbortSignal,
  onProgress?: (share: number) => void,
): Promise<Result<T>> {
  const worker = new Worker(new URL("./predict.worker.ts", import.meta.url), { type: "module" });
  const { call, end } = connectWorker<Predict, number>(worker, READER);
  signal.addEventListener("abort", end);
  const result = await call<unknown>((predict) => predict(request), onProgress);
  end();
  return result as Result<T>;
}

export function checkModel(model: Blob, signal: AbortSignal): Promise<Result<ModelFacts>> {
  return ask({ model }, signal);
}

export function predictTable(
  request: WorkerRequest & { readonly table: Blob },
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<Result<Predictions>> {
  return ask(request, signal, onProgress);
}
