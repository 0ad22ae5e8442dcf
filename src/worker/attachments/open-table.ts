/** The page's side of previewing a table. Each file gets a worker, which holds its columns until it is closed. */

import { ATTACHMENT_BYTES_MAX, err, type Result } from "#beam/base/index.ts";
import type { TableSettings } from "#ml/learning/index.ts";
import type { TablePreview } from "#ml/tables/index.ts";
import { connectWorker, READER } from "../connect-worker.ts";
import type { OpenRequest, TableAttachment, TableWorkerApi } from "./table.worker.ts";

/** No promise rejects. After `close`, those that are pending never settle. */
export interface OpenTable {
  readonly attachment: Promise<Result<TableAttachment>>;
  preview(settings: TableSettings): Promise<Result<TablePreview>>;
  close(): void;
}

export function openTable(name: string, file: Blob, request: OpenRequest): OpenTable {
  const worker = new Worker(new URL("./table.worker.ts", import.meta.url), { type: "module" });
  const { call, end } = connectWorker<TableWorkerApi>(worker, READER);
  return {
    attachment:
      file.size > ATTACHMENT_BYTES_MAX
        ? Promise.resolve(
            err(`a file may have at most ${ATTACHMENT_BYTES_MAX / 1e6} MB; use a sample of the rows`),
          )
        : call<TableAttachment>((api) => api.open(name, file, request)),
    preview: (settings) => call<TablePreview>((api) => api.preview(settings)),
    close: end,
  };
}
