/**
 * `--header-line N` and `--data-line M` say where a table's names and its first row are, and every other line above M
 * is skipped. Lines count from 1 as in a text editor, and in a workbook they are the sheet's row numbers. N defaults to
 * 1, and M to the line after the names. With `--no-header`, give only M. A run records the choice in the file's name,
 * as in `survey.csv.lines-1-4`, so its link opens with the original file.
 *
 * A CSV file is UTF-8 unless `--encoding NAME` names another encoding of the WHATWG Encoding Standard, such as
 * `windows-1252`, `windows-1251`, `macintosh`, `shift_jis` or `utf-16le`. The file's name records that too, as in
 * `survey.csv.encoding-windows-1251`. A workbook needs no such option.
 *
 * @format Table files #2
 */

import Papa from "papaparse";
import { err, normaliseText, ok, type Result } from "#beam/base/index.ts";
import { findLayout, sampleOf } from "./layout.ts";

/** Both count from 1. */
export interface TableLines {
  /** 0 if the table has no names. */
  readonly header: number;
  /** Without it, the data follows the names. */
  readonly data?: number | undefined;
}

export interface Tidied {
  readonly text: string;
  /** What was changed, as sentences. */
  readonly notes: readonly string[];
}

/** The readers look for a table only near the top, so more skipped lines than this are removed instead of emptied. */
const EMPTIED_LINES_MAX = 50;
const QUOTED_CELL = /(?<=^|[,;|\t]) *"(?:[^"]|"")*"(?= *(?:$|[,;|\t]))/gm;

/** The setting `header` with which the result of `withChosenLines` is read. */
export function headerSettingOf({ header }: TableLines): string {
  return header === 0 ? "no" : "yes";
}

/** Leaves only the names and the data. `given` may be only a file's start. */
export function withChosenLines(given: string, chosen: TableLines): Result<Tidied> {
  const text = normaliseText(given);
  const { header } = chosen;
  const startOf = (line: number): number =>
    line <= 1 ? 0 : text.split("\n", line - 1).join("\n").length + 1;
  const beyondEnd = (what: string, line: number): Result<Tidied> =>
    err(`the ${what} in line ${line}, because the file ends with line ${text.trimEnd().split("\n").length}`);
  const namesAt = startOf(header);
  if (header > 0 && namesAt >= text.length) return beyondEnd("names cannot be", header);
  // A quoted cell may span lines. With those cells masked, each line break ends a record.
  const masked = sampleOf(text.slice(namesAt)).replace(QUOTED_CELL, (cell) => "x".repeat(cell.length));
  const names = header === 0 ? "" : text.slice(namesAt, namesAt + `${masked}\n`.indexOf("\n"));
  const afterNames = header + names.split("\n").length;
  const { data = afterNames } = chosen;
  if (data < afterNames)
    return err(`the data must start below the names, in line ${afterNames} or later; got line ${data}`);
  const dataAt = startOf(data);
  const rows = text.slice(dataAt);
  if (rows.trim() === "") return beyondEnd("data cannot start", data);
  if ((masked[dataAt - namesAt - 1] ?? "\n") !== "\n")
    return err(`the data cannot start in line ${data}, which continues a quoted cell of the line above`);
  const line = header === 0 ? ok("") : namesLineOf(names, rows, header);
  if (!line.ok) return line;
  const note =
    header === 0
      ? `Read the data from line ${data}.`
      : `Read the names in line ${header} and the data from line ${data}.`;
  if (data <= EMPTIED_LINES_MAX) {
    const top = Array.from({ length: data - 1 }, (_, at) => (at + 1 === header ? line.value : "\n"));
    return ok({ text: top.join("") + rows, notes: [note] });
  }
  return ok({
    text: line.value + rows,
    notes: [`${note} Other messages call that line ${header === 0 ? 1 : 2}.`],
  });
}

/** The names on one line, in a form that the reader cannot mistake for a title. */
function namesLineOf(names: string, rows: string, header: number): Result<string> {
  if (/^[\s,;|"]*$/.test(names)) return err(`line ${header} is empty, so it cannot hold the names`);
  const [line, sample] = [`${names.replaceAll("\n", " ")}\n`, sampleOf(rows)];
  const layout = findLayout(line + sample, "yes");
  if (layout === undefined || layout.skipped === 0) return ok(line);
  const { delimiter } = layout;
  const [cells = []] = Papa.parse<string[]>(line, { delimiter, newline: "\n" }).data;
  const filled = `${Papa.unparse([cells.map((cell, at) => cell.trim() || `column_${at + 1}`)], { delimiter })}\n`;
  return findLayout(filled + sample, "yes")?.skipped === 0
    ? ok(filled)
    : err(
        `line ${header} names only ${cells.length} of the ${layout.names.length} columns; choose the line that names them all`,
      );
}

/** Where the reader finds the names and the first row of a tidied text. */
export function linesFoundIn(text: string, hasHeader: string): TableLines | undefined {
  const sample = sampleOf(normaliseText(sampleOf(text)));
  const layout = findLayout(sample, hasHeader);
  if (layout === undefined) return undefined;
  const { delimiter, skipped, header } = layout;
  const records = Papa.parse<string[]>(sample, { delimiter, newline: "\n" }).data.map((cells) =>
    cells.join(""),
  );
  const lineOf = (index: number): number => [...records.slice(0, index), ""].join("\n").split("\n").length;
  if (header === null) return { header: 0, data: lineOf(skipped) };
  const first = records.findIndex((record, at) => at > skipped && record.trim() !== "");
  return { header: lineOf(skipped), data: lineOf(Math.max(first, skipped + 1)) };
}
