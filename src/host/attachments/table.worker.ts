/** Decodes, hashes and parses a user's table off the main thread, and previews it with the settings that the user tries. */

import { expose, transfer } from "comlink";
import { decodeBytes, err, ok, type Result } from "../../engine/base/index.ts";
import type { TableSettings } from "../../platform/mabeam/learning/index.ts";
import { previewOf, readTable, type Table, type TablePreview } from "../../platform/mabeam/tables/index.ts";
import { type Attachment, attachmentOf } from "./reference.ts";

let table: Result<Table> = err("no file is open");
/** Kept because the choice of header decides how it is parsed. */
let text = "";
let header = "auto";

const api = {
  async open(name: string, file: Blob): Promise<Result<Attachment>> {
    text = decodeBytes(new Uint8Array(await file.arrayBuffer()));
    table = readTable(text, header);
    if (!table.ok) return table;
    const attachment = attachmentOf(name, text);
    return transfer(ok(attachment), [attachment.bytes.buffer as ArrayBuffer]);
  },
  preview(settings: TableSettings): Result<TablePreview> {
    const { header: wanted = "auto" } = settings;
    if (wanted !== header) table = readTable(text, wanted);
    header = wanted;
    return table.ok ? previewOf(table.value, settings) : table;
  },
};

export type TableWorkerApi = typeof api;

expose(api);
