/** A table that a command was given: the options that say how to read its file, and the notes on how it was read. */

import { err, findEncoding, ok, type Result } from "#beam/base/index.ts";
import { referencesIn } from "#beam/world/attachments.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import type { TableLines } from "#ml/tables/index.ts";
import type { TableRequest, TableText } from "#worker/attachments/table-file.ts";
import { CHOSEN_LINE_MAX, nameWithChoice, type ReadingChoice } from "#worker/attachments/table-name.ts";
import { attachText } from "./resources.ts";
import { note, type ParsedOptions, wholeNumbers } from "./subcommand.ts";

export const LINE_OPTIONS: readonly string[] = ["header-line", "data-line"];

const notesByReference = new Map<string, readonly string[]>();

/** What `--encoding` and the options for lines say. `header` is the setting of that name. */
export function parseReadingChoice(
  values: ParsedOptions["values"],
  header: string | undefined,
): Result<ReadingChoice> {
  const label = values.get("encoding");
  const encoding = label === undefined ? undefined : findEncoding(label);
  if (label !== undefined && encoding === undefined)
    return err(
      `--encoding takes a name such as windows-1252, windows-1251, macintosh, shift_jis or utf-16le; got "${label}"`,
    );
  const lines = chosenLines(values, header);
  return lines.ok ? ok({ lines: lines.value, encoding }) : lines;
}

/** Undefined without either option. */
function chosenLines(
  values: ParsedOptions["values"],
  header: string | undefined,
): Result<TableLines | undefined> {
  if (!LINE_OPTIONS.some((name) => values.has(name))) return ok(undefined);
  if (header === "no" && values.has("header-line")) return err("give either --header-line or --no-header");
  const line = { initial: 1, min: 1, max: CHOSEN_LINE_MAX };
  const numbers = wholeNumbers(values, { "header-line": line, "data-line": line });
  if (!numbers.ok) return numbers;
  return ok({
    header: header === "no" ? 0 : numbers.value["header-line"],
    data: values.has("data-line") ? numbers.value["data-line"] : undefined,
  });
}

/** Writes the notes to standard error and returns them. They name the sheet, if there are several and `sheet` names none. */
export function reportNotes({ notes, workbook }: TableText, sheet: string | undefined): readonly string[] {
  const others = workbook?.sheets.filter((name) => name !== workbook.sheet) ?? [];
  const names = others.map((name) => JSON.stringify(name)).join(", ");
  const ofSheet = `read the sheet ${JSON.stringify(workbook?.sheet)}; --sheet chooses another: ${names}`;
  const all = sheet === undefined && others.length > 0 ? [ofSheet, ...notes] : notes;
  for (const line of all) note(line);
  return all;
}

/** Reports the notes, and returns the table's reference. */
export function attachTableText(path: string, table: TableText, request: TableRequest): string {
  const reference = attachText(nameWithChoice(path, request), table.text);
  notesByReference.set(reference, reportNotes(table, request.sheet));
  return reference;
}

/** What was changed or assumed when this command took the table in. The run itself sees only the result. */
export function tableNotesOf(parameters: Parameters): readonly string[] {
  return referencesIn(parameters).flatMap((reference) => notesByReference.get(reference) ?? []);
}

/** The field for a command's JSON. It is absent when there is nothing to say. */
export function tableNotesField(parameters: Parameters): { readonly tableNotes?: readonly string[] } {
  const tableNotes = tableNotesOf(parameters);
  return tableNotes.length > 0 ? { tableNotes } : {};
}

/** Whether this command took the table in, as opposed to a journal that holds or names its text. */
export function isNewTable(reference: string): boolean {
  return notesByReference.has(reference);
}
