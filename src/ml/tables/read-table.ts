/** Reads CSV text into columns, in one pass and in memory linear in the number of cells. */

import Papa from "papaparse";
import { err, normaliseText, ok, pluralize, type Result } from "#beam/base/index.ts";
import { CELL, type Cell, cleanCell, nameKey, quoted, readCell } from "./cells.ts";
import { Column } from "./column.ts";
import { findLayout, type Layout } from "./layout.ts";

const TABLE_LIMITS = {
  /**
   * Rows of a table.
   * @limit Tables
   */
  rows: 1_000_000,
  /**
   * Columns of a table.
   * @limit Tables
   */
  columns: 500,
  /**
   * Cells of a table.
   * @limit Tables
   */
  cells: 25_000_000,
} as const;

/** A row that is too long within so many lines may be the real header. */
const TOP_LINES = 50;
const PREVIEW_ROWS = 8;
const PREVIEW_LENGTH_MAX = 80;
export const TOTAL = /^(grand )?(totals?|sum|summe|gesamt):?$/i;

export interface Table {
  readonly rows: number;
  readonly columns: readonly Column[];
  readonly delimiter: string;
  readonly hasHeader: boolean;
  /** By position in a line, so also of the empty columns that are not among `columns`. */
  readonly names: readonly string[];
  /** The first rows as they were written. */
  readonly preview: readonly (readonly string[])[];
  /** What was skipped or assumed, as sentences. */
  readonly notes: readonly string[];
}

export const UNCLOSED_QUOTE =
  'a quoted cell is not closed properly; close it, and write a quote inside it as ""';

export function extraCellProblem(texts: readonly string[], width: number, line: number): string | undefined {
  const extra = texts.length > width ? texts.slice(width).find((text) => text !== "") : undefined;
  if (extra === undefined) return undefined;
  return `line ${line} has more cells than the ${width} of the header, such as ${quoted(extra)}; put quotes around a value that contains the delimiter${line <= TOP_LINES ? ", or give the line of the names (--header-line N)" : ""}`;
}

/** `hasHeader` is `yes`, `no` or `auto`. */
export function readTable(given: string, hasHeader = "auto"): Result<Table> {
  const text = normaliseText(given);
  if (text.trim() === "") return err("the file is empty");
  const layout = findLayout(text, hasHeader);
  if (layout === undefined)
    return err("found no header with two or more columns, separated by commas, semicolons, tabs or |");
  const rows = countRows(text, layout);
  const tooLarge = sizeProblem(rows, layout.names.length);
  if (tooLarge !== undefined) return err(tooLarge);
  const builder = new TableBuilder(layout, rows + layout.skipped + 1);
  let problem: string | undefined;
  let [record, line, lineEnd] = [0, 1, text.indexOf("\n")];
  Papa.parse<string[]>(text, {
    delimiter: layout.delimiter,
    newline: "\n",
    step({ data, errors, meta }, parser) {
      if (errors.length > 0) problem = `line ${line}: ${UNCLOSED_QUOTE}`;
      else if (record++ >= layout.skipped) problem = builder.add(data.map(cleanCell), line);
      if (problem !== undefined) parser.abort();
      for (; lineEnd >= 0 && lineEnd < meta.cursor; line++) lineEnd = text.indexOf("\n", lineEnd + 1);
    },
  });
  return problem === undefined ? builder.finish() : err(problem);
}

export function countRows(text: string, { delimiter, skipped }: Layout): number {
  return Math.max(0, countRecords(text, delimiter) - skipped - 1);
}

/** Records with content, by a scan that is much faster than parsing. A stray quote can only make the count too low. */
function countRecords(text: string, delimiter: string): number {
  const [quote, newline, space, separator] = ['"', "\n", " ", delimiter].map((one) => one.charCodeAt(0));
  let [count, isQuoted, hasContent] = [0, false, false];
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code === quote) isQuoted = !isQuoted;
    else if (code === newline && !isQuoted) hasContent = false;
    else if (!hasContent && code !== separator && code !== space) {
      hasContent = true;
      count++;
    }
  }
  return count;
}

export function sizeProblem(rows: number, columns: number): string | undefined {
  const limits = TABLE_LIMITS;
  if (columns > limits.columns) return `${columns} columns are more than the limit of ${limits.columns}`;
  const rowsMax = Math.min(limits.rows, Math.floor(limits.cells / columns));
  if (rows <= rowsMax) return undefined;
  return `${rows} rows are more than the limit of ${rowsMax} for ${columns} columns; use a sample of the rows`;
}

class TableBuilder {
  readonly #layout: Layout;
  readonly #columns: readonly Column[];
  readonly #preview: (readonly string[])[] = [];
  /** Lines by what was done with them. */
  readonly #remarks = new Map<string, { readonly first: number; count: number }>();
  readonly #headerKeys: readonly string[] | undefined;
  /** A row that starts with "Total" is data only if more data follows it. */
  #total: { readonly texts: readonly string[]; readonly line: number } | undefined;
  #rows = 0;

  constructor(layout: Layout, capacity: number) {
    this.#layout = layout;
    this.#columns = layout.names.map((name) => new Column(name, capacity));
    this.#headerKeys = layout.header?.map(nameKey);
  }

  /** Returns what is wrong with the record. */
  add(texts: readonly string[], line: number): string | undefined {
    const first = texts.find((text) => text !== "");
    if (first === undefined || this.#isHeader(texts)) return undefined;
    const width = this.#columns.length;
    const tooLong = extraCellProblem(texts, width, line);
    if (tooLong !== undefined) return tooLong;
    const cells = texts.map(readCell);
    const isComment = first.startsWith("# ") && texts.length < width;
    if (isComment || cells.filter(({ kind }) => kind !== CELL.missing).length < 2)
      return this.#remark("Skipped as a comment, or for having a single value", line);
    const total = this.#total;
    if (total !== undefined) this.#push(total.texts, total.texts.map(readCell), total.line);
    this.#total = TOTAL.test(first) ? { texts, line } : undefined;
    if (this.#total === undefined) this.#push(texts, cells, line);
    return sizeProblem(this.#rows, width);
  }

  finish(): Result<Table> {
    if (this.#rows === 0) return err("the file has a header but no rows");
    if (this.#total !== undefined) this.#remark("Skipped as a row of totals", this.#total.line);
    const { header, delimiter, skipped } = this.#layout;
    // A delimiter at the end of every line makes a column without a name or a value.
    const isKept = this.#columns.map((column, i) => !!header?.[i] || column.count(CELL.missing) < this.#rows);
    const kept = <T>(all: readonly T[]): readonly T[] => all.filter((_, i) => isKept[i]);
    const notes = [
      ...(skipped > 0 ? [`Skipped ${pluralize(skipped, "line")} above the table.`] : []),
      ...(header === null
        ? ["The first row is data, so the columns are named column_1, column_2 and so on."]
        : []),
      ...[...this.#remarks].map(
        ([what, { first, count }]) => `${what}: line ${first}${count > 1 ? ` and ${count - 1} more` : ""}.`,
      ),
    ];
    return ok({
      rows: this.#rows,
      columns: kept(this.#columns),
      delimiter,
      hasHeader: header !== null,
      names: this.#layout.names.slice(0, isKept.lastIndexOf(true) + 1),
      preview: this.#preview.map(kept),
      notes,
    });
  }

  /** Files that were joined repeat it. */
  #isHeader(texts: readonly string[]): boolean {
    return this.#headerKeys?.every((key, i) => nameKey(texts[i] ?? "") === key) === true;
  }

  #push(texts: readonly string[], cells: readonly Cell[], line: number): void {
    const columns = this.#columns;
    if (this.#layout.header?.[texts.length])
      this.#remark("Too few cells, so the last are taken as missing", line);
    for (let i = 0; i < columns.length; i++) columns[i]?.push(cells[i] ?? readCell(""), texts[i] ?? "", line);
    if (this.#rows++ < PREVIEW_ROWS)
      this.#preview.push(columns.map((_, i) => (texts[i] ?? "").slice(0, PREVIEW_LENGTH_MAX)));
  }

  #remark(what: string, line: number): undefined {
    const remark = this.#remarks.get(what) ?? { first: line, count: 0 };
    remark.count++;
    this.#remarks.set(what, remark);
  }
}
