/** Reads a model file and scores a table with it, off the main thread. The table is streamed, so it may be of any size. */

import { expose } from "comlink";
import { ATTACHMENT_BYTES_MAX, err, ok, type Result } from "#beam/base/index.ts";
import type { NewFileOptions, TableLines } from "#ml/tables/index.ts";
import {
  fileTextOf,
  isWorkbook,
  SIGNATURE_BYTES,
  skippedSheetNotes,
} from "#worker/attachments/table-file.ts";
import { progressReporter } from "#worker/remote-worker.ts";
import { MODEL_BYTES_MAX, type ModelFile } from "../../model-file/model-file.ts";
import { forWorkbook, predictCsv, sheetRequestOf } from "../../model-file/predict-csv.ts";
import { readModelFile } from "../../model-file/read-model.ts";
import type { ModelFacts, Predict, Predictions, WorkerRequest } from "./predict-in-worker.ts";

const CHUNK_BYTES = 1 << 20;

const report: (share: number) => void = progressReporter(self);

function factsOf({ schema, model, training }: ModelFile): ModelFacts {
  return { kind: model.kind, target: schema.target, training };
}

async function predict(
  model: ModelFile,
  table: Blob,
  options?: NewFileOptions,
): Promise<Result<Predictions>> {
  const prediction = predictCsv(model, options);
  // The browser may keep blobs on disk, which it cannot do with strings.
  const parts: Blob[] = [];
  for (let start = 0; start < table.size; start += CHUNK_BYTES) {
    const text = prediction.push(new Uint8Array(await table.slice(start, start + CHUNK_BYTES).arrayBuffer()));
    if (!text.ok) return text;
    parts.push(new Blob([text.value]));
    report(Math.min(1, (start + CHUNK_BYTES) / table.size));
  }
  const last = prediction.end();
  if (!last.ok) return last;
  return ok({ ...last.value.summary, csv: new Blob([...parts, last.value.text], { type: "text/csv" }) });
}

async function predictSheet(
  model: ModelFile,
  file: Blob,
  sheet: string | undefined,
  lines: TableLines | undefined,
): Promise<Result<Predictions>> {
  if (file.size > ATTACHMENT_BYTES_MAX)
    return err(`a workbook may have at most ${ATTACHMENT_BYTES_MAX / 1e6} MB`);
  const read = await fileTextOf(new Uint8Array(await file.arrayBuffer()), {
    ...sheetRequestOf(model, sheet),
    lines,
  });
  if (!read.ok) return read;
  const { text, notes, workbook } = read.value;
  const predicted = await predict(model, new Blob([text]), forWorkbook({ lines }));
  return predicted.ok
    ? ok({
        ...predicted.value,
        workbook,
        notes: [...skippedSheetNotes(workbook, sheet), ...notes, ...predicted.value.notes],
      })
    : predicted;
}

async function answer({
  model,
  table,
  sheet,
  lines,
  encoding,
}: WorkerRequest): Promise<Result<ModelFacts | Predictions>> {
  if (model.size > MODEL_BYTES_MAX) return err(`a model file may have at most ${MODEL_BYTES_MAX / 1e6} MB`);
  const file = readModelFile(new Uint8Array(await model.arrayBuffer()));
  if (!file.ok) return file;
  if (table === undefined) return ok(factsOf(file.value));
  const head = new Uint8Array(await table.slice(0, SIGNATURE_BYTES).arrayBuffer());
  return isWorkbook(head)
    ? predictSheet(file.value, table, sheet, lines)
    : predict(file.value, table, { lines, encoding });
}

expose(answer satisfies Predict);
