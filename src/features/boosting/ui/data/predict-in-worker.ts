/** The page's side of reading a model file and of predicting. Each request has a worker of its own, so that it can be cancelled. */

import { err, type Result } from "../../../../engine/base/index.ts";
import type { WorkbookFacts } from "../../../../host/attachments/table-file.ts";
import { loadFailure, naming } from "../../../../host/load-code.ts";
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

export interface WorkerRequest {
  readonly model: Blob;
  /** Without it, the model is only checked. */
  readonly table?: Blob;
  readonly sheet?: string | undefined;
}

export type WorkerAnswer = { readonly share: number } | { readonly result: Result<unknown> };

/** It never rejects. After an abort it never settles. */
function ask<T>(
  request: WorkerRequest,
  signal: AbortSignal,
  onProgress?: (share: number) => void,
): Promise<Result<T>> {
  const worker = new Worker(new URL("./predict.worker.ts", import.meta.url), { type: "module" });
  signal.addEventListener("abort", () => worker.terminate());
  worker.postMessage(request);
  return new Promise<Result<T>>((resolve) => {
    worker.onerror = () => loadFailure().then(({ message }) => resolve(err(naming("the reader", message))));
    worker.onmessage = ({ data }: MessageEvent<WorkerAnswer>) => {
      if (signal.aborted) return;
      if ("share" in data) onProgress?.(data.share);
      else resolve(data.result as Result<T>);
    };
  }).finally(() => worker.terminate());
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
