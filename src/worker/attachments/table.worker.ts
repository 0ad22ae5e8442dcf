/** Decodes, hashes and parses a user's table off the main thread, and previews it with the settings that the user tries. */

import { expose, transfer } from "comlink";
import { decodeBytes, err, ok, type Result } from "#beam/base/index.ts";
import type { TableSettings } from "#ml/learning/index.ts";
import {
  linesFoundIn,
  previewOf,
  readTable,
  type Table,
  type TableLines,
  type TablePreview,
} from "#ml/tables/index.ts";
import { type Attachment, attachmentOf } from "./reference.ts";
import {
  skippedSheetNotes,
  type TableRequest,
  type TableText,
  tableTextOf,
  type WorkbookFacts,
} from "./table-file.ts";
import { nameWithChoice } from "./table-name.ts";

export interface TableAttachment extends Attachment {
  readonly workbook?: WorkbookFacts | undefined;
  readonly notes: readonly string[];
  /** Where the names and the data are, as chosen or detected. */
  readonly lines: TableLines | undefined;
  /** The file's first lines as they were written, those that were skipped included. */
  readonly firstLines: readonly string[];
}

export interface OpenRequest extends TableRequest {
  /** The text belongs to a run or to saved work already, and must not change. */
  readonly isAttached?: boolean;
}

const SHOWN_LINES = 60;
const SHOWN_LENGTH_MAX = 200;

let table: Result<Table> = err("no file is open");
/** Kept because the choice of header decides how it is parsed. */
let text = "";
let header = "auto";

const api = {
  async open(name: string, file: Blob, request: OpenRequest): Promise<Result<TableAttachment>> {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const read: Result<TableText> = request.isAttached
      ? ok({ text: decodeBytes(bytes), notes: [] })
      : await tableTextOf(bytes, request);
    if (!read.ok) return read;
    const { workbook } = read.value;
    const notes = [...skippedSheetNotes(workbook, request.sheet), ...read.value.notes];
    text = read.value.text;
    header = request.header ?? "auto";
    table = readTable(text, header);
    // A workbook opens all the same if it has other sheets, so that the user can choose one. The preview has the error.
    if (!table.ok && (workbook?.sheets.length ?? 1) === 1) return table;
    const lines = request.lines ?? linesFoundIn(text, header);
    const firstLines = (read.value.original ?? text)
      .split(/\r\n?|\n/, SHOWN_LINES)
      .map((line) => line.slice(0, SHOWN_LENGTH_MAX));
    const attachment = {
      ...attachmentOf(nameWithChoice(name, request), text),
      workbook,
      notes,
      lines,
      firstLines,
    };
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
