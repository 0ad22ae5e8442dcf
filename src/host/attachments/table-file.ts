/** A user's table as CSV text, whether the file is text or a workbook. Everything after this sees only the text. */

import { decodeBytes, err, ok, type Result } from "../../engine/base/index.ts";
import { tryLoadCode } from "../load-code.ts";

export interface TableText {
  readonly text: string;
  /** Absent for a text file. */
  readonly workbook?: WorkbookFacts;
}

export interface WorkbookFacts {
  /** The one that was read. */
  readonly sheet: string;
  readonly sheets: readonly string[];
  /** What was assumed or could not be read, as sentences. */
  readonly notes: readonly string[];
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

/** `sheet` is a name, or a number from 1. Without it, the first visible sheet that holds a table is read. */
export async function tableTextOf(bytes: Uint8Array, sheet?: string): Promise<Result<TableText>> {
  if (!isWorkbook(bytes))
    return sheet === undefined
      ? ok({ text: decodeBytes(bytes) })
      : err("this is not an .xlsx workbook, so it has no sheets; leave out --sheet");
  if (startsWith(bytes, COMPOUND_FILE))
    return err(
      "this is an old .xls workbook, or one with a password; save it as .xlsx without a password, or as CSV",
    );
  const loaded = await tryLoadCode(() => import("./workbook.ts"));
  return loaded.ok ? loaded.value.readWorkbook(bytes, sheet) : loaded;
}
