/**
 * `mabeam predict` scores a CSV file chunk by chunk. It writes all the file's columns, followed by `prediction` and,
 * for classes, a `probability_CLASS` for each. A column that already has such a name is renamed, as in
 * `input_prediction`. A class is spelled as in the training file.
 *
 * Cells are copied unchanged, also signed numbers, quantities and telephone numbers such as `-2 kg` and `+49 30 12340`.
 * Any other text that starts with `=`, `+`, `-` or `@` gets a leading apostrophe, so that it is no formula in a spreadsheet.
 *
 * The new file may have another delimiter or encoding. Without a header, its columns must be in the order of the
 * training file, with or without the target. A row with too many cells is an error. So is a file that lacks a column
 * that the model uses, or in which such a column has unreadable cells and no readable one. Trees use the columns on which
 * they split. A column of categories is unreadable if it has ten cells or more, with several categories, and the model
 * knows none of them and has no value for rare ones.
 * Empty cells are missing values, also if they fill a column. A target that was never negative in training is never predicted to be.
 *
 * A column gets a warning if most of its values lie far outside the training range: beyond it by half its width, or
 * four times closer to zero. A date must also miss it by a year. A column of percentages may be given as fractions, and
 * one of fractions with percent signs; a note reports the conversion. A duration such as `42:40` may be minutes and
 * seconds in one file and hours and minutes in the other, and is converted likewise. All this needs the model's `ranges`.
 *
 * A column also gets a warning if its rows lack a part that the model uses, as a sheet's CSV may: the date, the time of
 * day, the seconds, a duration's fractions of a second, or its hours beyond 24.
 *
 * `--json` prints `{ rows, notes, outOfRange, score }`. `outOfRange` has `{ column, farRows, rows, note }` for each such
 * warning, and `score` is `{ metric, value, rows }`, or null without a target.
 *
 * @format Predictions
 */

import { escapeFormulas, quoteField } from "#analysis/exports/csv.ts";
import { ok, type Result } from "#beam/base/index.ts";
import { LEAF } from "#ml/boosting/index.ts";
import type { Metric, ReaderVersion } from "#ml/learning/index.ts";
import { FrameReader, type NewFileOptions, type OutOfRange, type RowBatch } from "#ml/tables/index.ts";
import type { ModelFile } from "./model-file.ts";
import { predictBatch, widthOf } from "./predictor.ts";

const PREVIEW_ROWS = 8;
/** Characters of output that wait while a column may turn out to be unreadable. The bound keeps the memory constant. */
const HELD_LENGTH_MAX = 20_000_000;

export interface PredictionSummary {
  readonly rows: number;
  /** Unseen categories, unreadable cells and skipped lines, as sentences. */
  readonly notes: readonly string[];
  /** They are among the notes too. */
  readonly outOfRange: readonly OutOfRange[];
  /** Over the rows that have the target, if any do. */
  readonly score: Score | undefined;
  /** The first rows of the output. Its first `inputColumns` columns are the file's own. */
  readonly preview: {
    readonly header: readonly string[];
    readonly rows: readonly (readonly string[])[];
    readonly inputColumns: number;
  };
}

/** The caller pushes the chunks, so it decides how to wait for them and for its output. An error is final. */
export interface CsvPrediction {
  /** The CSV text of the rows that the chunk completes, which may be none. */
  push(chunk: Uint8Array): Result<string>;
  end(): Result<{ readonly text: string; readonly summary: PredictionSummary }>;
}

/** A workbook's text comes as UTF-8, and its numbers with a decimal point, whatever the training file had. */
export function forWorkbook(options: NewFileOptions = {}): NewFileOptions {
  return { ...options, encoding: undefined, assumedDecimal: "point" };
}

/** A model must get the values that it knows. Version 2 did not record itself, but was the first to record ranges. */
function readerOf({ reader, ranges }: ModelFile): ReaderVersion {
  return ranges === undefined ? 1 : (reader ?? 2);
}

/** The columns of the training file on which no tree splits. */
function listUnusedColumns({ model, schema }: ModelFile): readonly string[] {
  if (model.kind !== "boosted-trees") return [];
  const unused = new Set(schema.columns.map(({ source }) => source));
  for (const tree of model.trees)
    for (const column of tree.column)
      if (column !== LEAF) unused.delete(schema.columns[column]?.source ?? "");
  return [...unused];
}

export function sheetRequestOf(
  file: ModelFile,
  sheet: string | undefined,
): {
  readonly sheet: string | undefined;
  readonly columns: readonly string[];
  readonly mayBeShort: boolean;
  readonly reader: ReaderVersion;
} {
  const columns = [...new Set(file.schema.columns.map(({ source }) => source))];
  return { sheet, columns, mayBeShort: true, reader: readerOf(file) };
}

export function predictCsv(file: ModelFile, options: NewFileOptions = {}): CsvPrediction {
  const { output, ranges } = file;
  const classes = output.task === "classification" ? output.classes : undefined;
  const ofModel = { classes, ranges, reader: readerOf(file), unusedColumns: listUnusedColumns(file) };
  const reader = new FrameReader(file.schema, { ...options, ...ofModel });
  const score = new RunningScore(classes === undefined ? "r2" : "accuracy");
  const added = ["prediction", ...(classes ?? []).map((name) => `probability_${name}`)];
  const preview: (readonly string[])[] = [];
  let header: Header | undefined;
  let held = "";

  function textOf(batch: RowBatch): string {
    if (batch.header.length === 0) return "";
    const isFirst = header === undefined;
    header ??= headerOf(batch.header, added);
    let text = isFirst ? `${lineOf(header.names)}\n` : "";
    const width = widthOf(output);
    const out = new Float64Array(batch.cells.length * width);
    predictBatch(file, batch.values, batch.cells.length, out);
    for (const [row, cells] of batch.cells.entries()) {
      const numbers = out.subarray(row * width, (row + 1) * width);
      const predicted =
        classes === undefined ? (numbers[0] as number) : numbers.indexOf(Math.max(...numbers));
      score.add(batch.targets[row] as number, predicted);
      const texts = classes === undefined ? cells : [...cells, classes[predicted] ?? ""];
      if (preview.length < PREVIEW_ROWS) preview.push([...texts, ...Array.from(numbers, String)]);
      text += `${lineOf(texts)},${numbers.join()}\n`;
    }
    return text;
  }

  return {
    push(chunk) {
      const batch = reader.push(chunk);
      if (!batch.ok) return batch;
      const text = held + textOf(batch.value);
      // A pipe should get no rows of a file that is then refused.
      held = reader.hasUnreadableColumn() && text.length < HELD_LENGTH_MAX ? text : "";
      return ok(held === "" ? text : "");
    },
    end() {
      const batch = reader.end();
      if (!batch.ok) return batch;
      const text = held + textOf(batch.value);
      const { rows, notes, outOfRange } = reader.findings();
      const { names = [], notes: renamed = [] } = header ?? {};
      const summary = {
        rows,
        notes: [...notes, ...renamed, ...score.notes(file.schema.target)],
        outOfRange,
        score: score.result(),
        preview: { header: names, rows: preview, inputColumns: batch.value.header.length },
      };
      return ok({ text, summary });
    },
  };
}

interface Header {
  readonly names: readonly string[];
  readonly notes: readonly string[];
}

/** The added columns keep their names, so that a script never mistakes earlier predictions for the new ones. */
function headerOf(given: readonly string[], added: readonly string[]): Header {
  const taken = new Set([...given, ...added]);
  const clashes: string[] = [];
  const own = given.map((name) => {
    if (!added.includes(name.trim())) return name;
    let free = `input_${name.trim()}`;
    while (taken.has(free)) free = `input_${free}`;
    taken.add(free);
    clashes.push(`${name.trim()} to ${free}`);
    return free;
  });
  const notes =
    clashes.length === 0 ? [] : [`Renamed, because the output has such a column: ${clashes.join(", ")}.`];
  return { names: [...own, ...added], notes };
}

function lineOf(cells: readonly string[]): string {
  let line = "";
  for (let at = 0; at < cells.length; at++) line += (at === 0 ? "" : ",") + copyCell(cells[at] as string);
  return line;
}

export interface Score {
  readonly metric: Metric;
  readonly value: number;
  readonly rows: number;
}

/** Accuracy or R² of a stream of predictions, in constant memory. */
class RunningScore {
  readonly #metric: Metric;
  #rows = 0;
  #correct = 0;
  #unseen = 0;
  #squaredError = 0;
  #mean = 0;
  /** Around the mean, by Welford's method, which a large offset does not spoil. */
  #squares = 0;

  constructor(metric: Metric) {
    this.#metric = metric;
  }

  /** Takes values, or indices of classes, of which −1 is one that training never saw. A row whose `actual` is NaN does not count. */
  add(actual: number, predicted: number): void {
    if (Number.isNaN(actual)) return;
    this.#rows++;
    if (this.#metric === "accuracy") {
      this.#correct += Number(actual === predicted);
      this.#unseen += Number(actual < 0);
      return;
    }
    const step = actual - this.#mean;
    this.#mean += step / this.#rows;
    this.#squares += step * (actual - this.#mean);
    this.#squaredError += (actual - predicted) * (actual - predicted);
  }

  /** Undefined without a target, and for R² if the target does not vary. */
  result(): Score | undefined {
    const [metric, rows] = [this.#metric, this.#rows];
    const value = metric === "accuracy" ? this.#correct / rows : 1 - this.#squaredError / this.#squares;
    return Number.isFinite(value) ? { metric, value, rows } : undefined;
  }

  notes(target: string): readonly string[] {
    const rows = this.#unseen === 1 ? "1 row has" : `${this.#unseen} rows have`;
    return this.#unseen === 0
      ? []
      : [`${rows} a class of ${target} that training never saw, which counts as wrong.`];
  }
}

// Writes a cell of the user's file into the predictions: unchanged, unless a spreadsheet would take it for a formula.

/** Each of these starts with a sign, but can neither call a function nor refer to a cell. */
const SIGNED_VALUES: readonly RegExp[] = [
  // A number with an optional unit, as in `-1 234,5`, `-$5`, `-1:30`, `-2 kg` and `-3 m/s`.
  /^[+-] ?(?:\p{Sc} ?)?[\d.,](?:[\d\p{Zs}.,:'’]|(?<=\d)e[+-]?(?=\d))*(?:(?!e\d)[\p{L}\p{Sc}%‰°](?:[\p{L}\p{M}\p{N}\p{Sc}\p{Zs}%°.,·]|(?<=[\p{L}\p{Sc}])[/-])*)?$/iu,
  // A telephone number, as in `+1 (555) 010-0199 x12`.
  /^\+[\d\p{Zs}()./-]*\d(?:,? ?(?:x|ext\.?) ?\d+)?$/iu,
  // A rating or a placeholder, as in `-`, `++` and `+/-`.
  /^[+-][+/ -]*$/,
];

/** A spreadsheet that is set to another separator makes a cell of each such part. */
const PART = /[^;\t\r\n]+/g;

export function copyCell(cell: string): string {
  if (/^[\w.]*$/.test(cell)) return cell;
  return quoteField(cell.replace(PART, (part) => (isSignedValue(part.trim()) ? part : escapeFormulas(part))));
}

function isSignedValue(text: string): boolean {
  return SIGNED_VALUES.some((pattern) => pattern.test(text));
}
