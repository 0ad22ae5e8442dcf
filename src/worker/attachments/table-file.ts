/** A user's table as CSV text, whether the file is text or a workbook. Everything after this sees only the text. */

import { decodeFile, err, listedUpTo, ok, type Result } from "#beam/base/index.ts";
import type { ReaderVersion } from "#ml/learning/index.ts";
import { headerSettingOf, tidyTable, withChosenLines } from "#ml/tables/index.ts";
import { tryLoadCode } from "../load-code.ts";
import type { ReadingChoice } from "./table-name.ts";

export interface TableText {
  readonly text: string;
  /** What was changed, assumed or could not be read, as sentences. */
  readonly notes: readonly string[];
  /** The text before it was tidied, if it was. */
  readonly original?: string;
  /** Absent for a text file. */
  readonly workbook?: WorkbookFacts;
}

export interface WorkbookFacts {
  /** The one that was read. */
  readonly sheet: string;
  readonly sheets: readonly string[];
}

export interface SheetRequest extends ReadingChoice {
  /** A name, or a number from 1. Without it, the sheet is chosen by `columns`. */
  readonly sheet?: string | undefined;
  readonly columns?: readonly string[];
  /** Whether a few rows are enough, as they are for predicting. */
  readonly mayBeShort?: boolean;
  /** By default the newest. */
  readonly reader?: ReaderVersion;
}

/** What the user has said about a table to learn from. */
export interface TableRequest extends ReadingChoice {
  readonly sheet?: string | undefined;
  readonly target?: string | undefined;
  /** `yes`, `no` or `auto`. */
  readonly header?: string | undefined;
}

/** So many bytes tell a workbook from text. */
export const SIGNATURE_BYTES = 4;

const ZIP = [0x50, 0x4b, 0x03, 0x04];
/** The container of `.xls`, and of an `.xlsx` with a password. */
const COMPOUND_FILE = [0xd0, 0xcf, 0x11, 0xe0];

function startsWith(bytes: Uint8Array, signature: readonly number[]): boolean {
  return signature.every((byte, at) => bytes[at] === byte);
}

/** By content, since names mislead and standard input has none. */
export function isWorkbook(head: Uint8Array): boolean {
  return startsWith(head, ZIP) || startsWith(head, COMPOUND_FILE);
}

/** A table to learn from, in the form in which it is attached to a run. */
export async function tableTextOf(bytes: Uint8Array, request: TableRequest = {}): Promise<Result<TableText>> {
  const { sheet, target = "", lines, encoding } = request;
  const read = await fileTextOf(bytes, { sheet, lines, encoding, columns: target === "" ? [] : [target] });
  return read.ok ? tidyFileText(read.value, request) : read;
}

/** Applies the chosen lines to a file's text, and tidies what stands above its data. */
export function tidyFileText(
  read: TableText,
  { target = "", header = "auto", lines }: TableRequest,
): Result<TableText> {
  const original = read.text;
  const chosen = lines ? withChosenLines(original, lines) : ok({ text: original, notes: [] });
  if (!chosen.ok) return chosen;
  const { text, notes } = tidyTable(chosen.value.text, target, lines ? headerSettingOf(lines) : header);
  return ok({ ...read, original, text, notes: [...read.notes, ...chosen.value.notes, ...notes] });
}

/** The page's note on the sheets before the one that was read, if the user has `chosen` none. Commands name `--sheet` instead. */
export function skippedSheetNotes(
  workbook: WorkbookFacts | undefined,
  chosen: string | undefined,
): readonly string[] {
  if (workbook === undefined || chosen !== undefined) return [];
  const { sheet, sheets } = workbook;
  const skipped = sheets.slice(0, sheets.indexOf(sheet)).map((name) => JSON.stringify(name));
  if (skipped.length === 0) return [];
  return [
    `Skipped ${listedUpTo(3, skipped)} and read the sheet ${JSON.stringify(sheet)}. You can choose another under Sheet.`,
  ];
}

/** The text of a file or a sheet, with everything that stands above its table. */
export async function fileTextOf(bytes: Uint8Array, request: SheetRequest): Promise<Result<TableText>> {
  if (!isWorkbook(bytes)) {
    if (request.sheet !== undefined)
      return err("this is not an .xlsx workbook, so it has no sheets; leave out --sheet");
    const text = decodeFile(bytes, { encoding: request.encoding });
    return text.ok ? ok({ text: text.value, notes: [] }) : text;
  }
  if (startsWith(bytes, COMPOUND_FILE))
    return err(
      "this is an old .xls workbook, or one with a password; save it as .xlsx without a password, or as CSV",
    );
  const loaded = await tryLoadCode(() => import("./workbook.ts"));
  return loaded.ok ? loaded.value.readWorkbook(bytes, request) : loaded;
}
