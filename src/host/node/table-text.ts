/** The CSV text of a table that a command was given. */

import { ok, type Result } from "../../engine/base/index.ts";
import { tableTextOf } from "../attachments/table-file.ts";
import { note } from "./subcommand.ts";

/** Of a workbook with several sheets, it says on standard error which one it chose. */
export async function readTableText(bytes: Uint8Array, sheet: string | undefined): Promise<Result<string>> {
  const read = await tableTextOf(bytes, sheet);
  if (!read.ok) return read;
  const { text, workbook } = read.value;
  const others = workbook?.sheets.filter((name) => name !== workbook.sheet) ?? [];
  if (sheet === undefined && others.length > 0) {
    const names = others.map((name) => JSON.stringify(name)).join(", ");
    note(`read the sheet ${JSON.stringify(workbook?.sheet)}; --sheet chooses another: ${names}`);
  }
  for (const line of workbook?.notes ?? []) note(line);
  return ok(text);
}
