/** The CSV text of a table that a command was given. */

import { ok, type Result } from "../../engine/base/index.ts";
import type { TableText } from "../attachments/table-file.ts";
import { note } from "./subcommand.ts";

/** Writes the notes to standard error, and which of several sheets was chosen if `sheet` names none. */
export function reportedText(read: Result<TableText>, sheet: string | undefined): Result<string> {
  if (!read.ok) return read;
  const { text, notes, workbook } = read.value;
  const others = workbook?.sheets.filter((name) => name !== workbook.sheet) ?? [];
  if (sheet === undefined && others.length > 0) {
    const names = others.map((name) => JSON.stringify(name)).join(", ");
    note(`read the sheet ${JSON.stringify(workbook?.sheet)}; --sheet chooses another: ${names}`);
  }
  for (const line of notes) note(line);
  return ok(text);
}
