/** Reads a new file by a frame's schema, piece by piece and in constant memory. */

import Papa from "papaparse";
import { err, FileDecoder, normaliseText, ok, pluralize, type Result } from "#beam/base/index.ts";
import { type FrameSchema, READER_VERSION } from "../learning/index.ts";
import { cleanCell, nameKey, quoted } from "./cells.ts";
import { headerSettingOf, withChosenLines } from "./chosen-lines.ts";
import { filledCount } from "./header.ts";
import { SAMPLE_LENGTH_MAX, SAMPLE_LINES } from "./layout.ts";
import { findNewLayout, type NewFileOptions, type NewLayout, type Source } from "./new-layout.ts";
import { type OutOfRange, RangeWatch } from "./ranges.ts";
import { extraCellProblem, TOTAL, UNCLOSED_QUOTE } from "./read-table.ts";
import { tidyHeader } from "./tidy.ts";

/** Without a bound, an unclosed quote would pull the rest of the file into one cell. */
const RECORD_LENGTH_MAX = 10_000_000;
/** With more rows and no known category, the column is taken to be spelled or encoded differently. */
const NEW_CATEGORY_ROWS_MAX = 9;
const EXAMPLES_MAX = 5;

export interface RowBatch {
  /** As the file writes it; the training file's names if it has none. Empty until the first lines have been seen. */
  readonly header: readonly string[];
  /** The rows as they were written, each as wide as the header. */
  readonly cells: readonly (readonly string[])[];
  /** Row by row, one value for each column of the schema. */
  readonly values: Float32Array;
  /** For each row, the target's value or class: −1 for a class that is not listed, and NaN if there is none. */
  readonly targets: readonly number[];
}

interface CellFinding {
  readonly column: string;
  /** Of cells. */
  readonly count: number;
  readonly firstLine: number;
  /** The first few distinct ones. */
  readonly examples: readonly string[];
}

interface Findings {
  readonly rows: number;
  readonly unseenCategories: readonly CellFinding[];
  readonly unreadableCells: readonly CellFinding[];
  readonly outOfRange: readonly OutOfRange[];
  /** All of the above, and what was skipped or assumed, as sentences. */
  readonly notes: readonly string[];
}

interface Row {
  readonly cells: readonly string[];
  readonly texts: readonly string[];
  readonly line: number;
}

/** Call `push` for each chunk, then `end`, then `findings`. After an error, stop. */
export class FrameReader {
  readonly #schema: FrameSchema;
  readonly #options: NewFileOptions;
  readonly #decoder: FileDecoder;
  readonly #found = new Map<Source, { count: number; firstLine: number; examples: string[] }>();
  /** The indices of the schema's columns that have had no value yet. */
  readonly #withoutValue: Set<number>;
  readonly #watches: readonly RangeWatch[];
  #headerNotes: readonly string[] = [];
  #layout: NewLayout | undefined;
  #header: readonly string[] = [];
  #headerKeys: readonly string[] | undefined;
  /** Text that is not yet a whole record. */
  #pending = "";
  /** A carriage return at the end of a chunk, which a line feed may follow. */
  #heldReturn = "";
  #line = 1;
  #records = 0;
  #rows = 0;
  /** A row that starts with "Total" is data only if more data follows it. */
  #total: Row | undefined;
  #skipped: { readonly firstLine: number; count: number } | undefined;

  constructor(schema: FrameSchema, options: NewFileOptions = {}) {
    this.#schema = schema;
    this.#decoder = new FileDecoder({ encoding: options.encoding });
    this.#options = options.lines ? { ...options, header: headerSettingOf(options.lines) } : options;
    this.#withoutValue = new Set(schema.columns.keys());
    this.#watches = RangeWatch.allOf(schema, options.ranges ?? []);
  }

  /** The rows that this chunk completes. */
  push(chunk: Uint8Array | string): Result<RowBatch> {
    return this.#read(typeof chunk === "string" ? ok(chunk) : this.#decoder.decode(chunk, false), false);
  }

  /** The last rows, or an error if a column of the schema is wholly unreadable. */
  end(): Result<RowBatch> {
    const batch = this.#read(this.#decoder.decode(new Uint8Array(), true), true);
    const unreadable = this.#listUnreadable();
    return batch.ok && unreadable.length > 0 ? err(unreadable.join(". Also, ")) : batch;
  }

  /** Whether `end` would refuse the rows so far. A later readable cell changes that. */
  hasUnreadableColumn(): boolean {
    return this.#listUnreadable().length > 0;
  }

  /** Predicting with such a column is predicting without it. */
  #listUnreadable(): readonly string[] {
    return [...this.#found].flatMap(([{ name, expected }, { count, examples, firstLine }]) => {
      const hasValue = this.#schema.columns.some(
        ({ source }, at) => source === name && !this.#withoutValue.has(at),
      );
      if (hasValue || this.#options.unusedColumns?.includes(name)) return [];
      // All rows may rightly share one new category, and a few rows may each have their own.
      if (expected === "category" && (examples.length === 1 || count <= NEW_CATEGORY_ROWS_MAX)) return [];
      const what = expected === "category" ? "a category that it knows" : `a readable ${expected}`;
      return `the model uses the column ${quoted(name)}, but no cell there is ${what}: ${examples.map(quoted).join(", ")} (from line ${firstLine}). Write the cells as in the training file, or empty them to predict without the column`;
    });
  }

  findings(): Findings {
    const { sources = [], notes = [], skipped = 0 } = this.#layout ?? {};
    const found = sources.flatMap((source) => {
      const finding = this.#found.get(source);
      return finding === undefined ? [] : { source, finding: { column: source.name, ...finding } };
    });
    const findingsOf = (isCategory: boolean): readonly CellFinding[] =>
      found
        .filter(({ source }) => (source.expected === "category") === isCategory)
        .map(({ finding }) => finding);
    const { firstLine, count = 0 } = this.#skipped ?? {};
    const outOfRange = this.#watches.flatMap((watch) => watch.finding() ?? []);
    return {
      rows: this.#rows,
      unseenCategories: findingsOf(true),
      unreadableCells: findingsOf(false),
      outOfRange,
      notes: [
        ...outOfRange.map(({ note }) => note),
        ...sources.flatMap(({ parts }) => parts.note() ?? []),
        ...found.map(({ source, finding }) => findingNote(finding, source, this.#schema)),
        skipped > 0 && `Skipped ${pluralize(skipped, "line")} above the table.`,
        ...this.#headerNotes,
        count > 0 &&
          `Skipped as empty, a comment or a footnote: line ${firstLine}${count > 1 ? ` and ${count - 1} more` : ""}.`,
        this.#total !== undefined && `Skipped as a row of totals: line ${this.#total.line}.`,
        ...notes,
      ].filter((note) => note !== false),
    };
  }

  #read(decoded: Result<string>, isLast: boolean): Result<RowBatch> {
    if (!decoded.ok) return decoded;
    const added = this.#heldReturn + decoded.value;
    this.#heldReturn = !isLast && added.endsWith("\r") ? "\r" : "";
    this.#pending += normaliseText(added.slice(0, added.length - this.#heldReturn.length));
    if (this.#layout === undefined) {
      const start = this.#pending;
      const { header = 0, data = 0 } = this.#options.lines ?? {};
      const skipped = Math.max(header, data);
      const lines = start.split("\n", skipped + SAMPLE_LINES + 1).length - skipped;
      const isEnough = isLast || lines > SAMPLE_LINES || (lines > 0 && start.length >= SAMPLE_LENGTH_MAX);
      const problem = isEnough ? this.#settleLayout() : undefined;
      if (problem !== undefined) return err(problem);
    }
    const [text, layout] = [this.#pending, this.#layout];
    if (layout === undefined) return ok({ header: [], cells: [], values: new Float32Array(), targets: [] });
    const whole = isLast ? text : text.slice(0, text.lastIndexOf("\n") + 1);
    const parser = new Papa.Parser({ delimiter: layout.delimiter, newline: "\n" });
    const { data, errors, meta }: Papa.ParseResult<string[]> = parser.parse(whole, 0, !isLast);
    this.#pending = text.slice(meta.cursor);
    const hasQuotes = whole.includes('"');
    const rows: Row[] = [];
    for (const [index, cells] of data.entries()) {
      if (errors[0]?.row === index) return err(`line ${this.#line}: ${UNCLOSED_QUOTE}`);
      const problem = this.#add({ cells, texts: cells.map(cleanCell), line: this.#line }, layout, rows);
      if (problem !== undefined) return err(problem);
      this.#line += hasQuotes ? cells.join("").split("\n").length : 1;
    }
    if (this.#pending.length > RECORD_LENGTH_MAX)
      return err(`line ${this.#line} has more than ${RECORD_LENGTH_MAX} characters, or ${UNCLOSED_QUOTE}`);
    return ok(this.#batchOf(rows, layout));
  }

  #settleLayout(): string | undefined {
    const { header: hasHeader = "auto", lines, reader = READER_VERSION } = this.#options;
    const chosen = lines && withChosenLines(this.#pending, lines);
    if (chosen?.ok === false) return chosen.error;
    const { text, notes } =
      hasHeader === "auto"
        ? tidyHeader(this.#pending, this.#schema.fileColumns, reader)
        : (chosen?.value ?? { text: this.#pending, notes: [] });
    [this.#pending, this.#headerNotes] = [text, notes];
    if (text.trim() === "") return "the file is empty";
    const layout = findNewLayout(text, this.#schema, this.#options);
    if (!layout.ok) return layout.error;
    const { header, names } = layout.value;
    this.#layout = layout.value;
    this.#header = header?.slice(0, names.length) ?? names;
    this.#headerKeys = header?.map(nameKey);
    return undefined;
  }

  /** Returns what is wrong with the record. */
  #add(row: Row, layout: NewLayout, rows: Row[]): string | undefined {
    const { texts, line } = row;
    const first = texts.find((text) => text !== "");
    if (this.#records++ < layout.skipped || (first === undefined && texts.length === 1)) return undefined;
    if (this.#headerKeys?.every((key, i) => nameKey(texts[i] ?? "") === key)) return undefined;
    const problem = extraCellProblem(texts, layout.names.length, line);
    if (problem !== undefined) return problem;
    if (first === undefined || this.#isRemark(texts, first, layout)) {
      this.#skipped ??= { firstLine: line, count: 0 };
      this.#skipped.count++;
      return undefined;
    }
    if (this.#total !== undefined) rows.push(this.#total);
    this.#total = TOTAL.test(first) && !this.#isValue(first, texts.indexOf(first), layout) ? row : undefined;
    if (this.#total === undefined) rows.push(row);
    return undefined;
  }

  /** Unlike training, this keeps a row with a single value, unless it is text that its column cannot hold. */
  #isRemark(texts: readonly string[], first: string, layout: NewLayout): boolean {
    const isShort = texts.length < layout.names.length;
    if (isShort && first.startsWith("# ")) return true;
    if (layout.names.length === 1 || texts[1] || filledCount(texts) > 1) return false;
    return (
      (isShort || (texts[0] === first && /\p{L}.*[\s:]/u.test(first))) && !this.#isValue(first, 0, layout)
    );
  }

  #isValue(text: string, at: number, { sources }: NewLayout): boolean {
    const source = sources.find(({ position }) => position === at);
    return source?.read(text, new Float32Array(this.#schema.columns.length), 0) === true;
  }

  #batchOf(rows: readonly Row[], { sources, targetOf }: NewLayout): RowBatch {
    const [header, width] = [this.#header, this.#schema.columns.length];
    const values = new Float32Array(rows.length * width);
    for (const [index, { texts, line }] of rows.entries())
      for (const source of sources) {
        const text = texts[source.position] ?? "";
        if (source.read(text, values, index * width)) source.parts.add(text);
        else this.#record(source, text, line);
      }
    for (const column of this.#withoutValue)
      if (rows.some((_, row) => !Number.isNaN(values[row * width + column])))
        this.#withoutValue.delete(column);
    for (const watch of this.#watches) watch.add(values);
    this.#rows += rows.length;
    const cells = rows.map((row) =>
      row.cells.length === header.length ? row.cells : header.map((_, i) => row.cells[i] ?? ""),
    );
    return { header, cells, values, targets: rows.map(({ texts }) => targetOf(texts)) };
  }

  #record(source: Source, text: string, line: number): void {
    const finding = this.#found.get(source) ?? { count: 0, firstLine: line, examples: [] };
    this.#found.set(source, finding);
    finding.count++;
    if (finding.examples.length < EXAMPLES_MAX && !finding.examples.includes(text))
      finding.examples.push(text);
  }
}

function findingNote(
  { column, count, firstLine, examples }: CellFinding,
  { expected }: Source,
  schema: FrameSchema,
): string {
  const hasOther = schema.columns.some(
    (rule) => rule.source === column && rule.kind === "category" && rule.hasOther,
  );
  const what =
    expected !== "category"
      ? `Unreadable ${expected}s in ${column}, read as missing`
      : hasOther
        ? `Unseen or rare categories in ${column}, read as one`
        : `Unseen categories in ${column}, read as missing`;
  const cells =
    count === 1 ? `1 cell, in line ${firstLine}` : `${count} cells, the first in line ${firstLine}`;
  return `${what}: ${examples.map(quoted).join(", ")} (${cells}).`;
}
