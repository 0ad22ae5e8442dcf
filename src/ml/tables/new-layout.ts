/** Finds a model's columns in the first lines of a new file, and how that file writes numbers and dates. */

import { err, ok, pluralize, type Result } from "#beam/base/index.ts";
import {
  type ColumnRange,
  type DatePart,
  type FrameSchema,
  READER_VERSION,
  type ReaderVersion,
} from "../learning/index.ts";
import { CELL, categoryKey, isNumber, nameKey, quoted, readCell } from "./cells.ts";
import type { TableLines } from "./chosen-lines.ts";
import { listNames } from "./column-types.ts";
import { type Moment, orderOf, orderText, readMoment } from "./dates.ts";
import { durationOf, exactDurationOf, startsWithMinutes } from "./durations.ts";
import { filledCount } from "./header.ts";
import { TITLES_MAX } from "./header-rows.ts";
import { DELIMITERS, distinctNames, findLayout, type Layout, sampleOf, splitSample } from "./layout.ts";
import { readQuantity, splitQuantity, unitOf } from "./quantities.ts";
import { durationRescalingOf, type Rescaling, rescalingOf } from "./ranges.ts";
import { type Conventions, type SourceReader, sourceReader } from "./source-reader.ts";
import { type Decimal, numberOfCell } from "./values.ts";

type Records = readonly (readonly string[])[];

export interface NewFileOptions {
  /** `auto`, `yes` or `no`. */
  readonly header?: string;
  /** The user's choice, which takes the place of `header`. */
  readonly lines?: TableLines | undefined;
  /** Of the chunks that are bytes. The default is UTF-8. */
  readonly encoding?: string | undefined;
  /** Columns of the schema on which no prediction depends. They may be absent or unreadable. */
  readonly unusedColumns?: readonly string[];
  /** The version that read the training file. */
  readonly reader?: ReaderVersion;
  /** `auto`, `point` or `comma`. */
  readonly decimal?: string;
  /** Where neither the user nor the file settles it. Without this, it is that of the training file. */
  readonly assumedDecimal?: Decimal;
  /** Of the target. Without them it is read as a number. */
  readonly classes?: readonly string[] | undefined;
  /** Of training, if the model records them. */
  readonly ranges?: readonly ColumnRange[] | undefined;
}

export interface Source extends SourceReader {
  readonly name: string;
  /** In a record; −1 if the file lacks it. */
  readonly position: number;
  readonly parts: PartWatch;
}

export interface NewLayout extends Layout {
  readonly sources: readonly Source[];
  /** Takes a record's clean cells. */
  readonly targetOf: (texts: readonly string[]) => number;
  readonly notes: readonly string[];
}

interface Sampled extends Layout {
  /** The first rows. */
  readonly rows: Records;
  readonly isByPosition: boolean;
}

/** Finds the model's columns, `used`, by name or by position. A file that lacks one that a prediction needs is refused. */
function locateColumns(
  text: string,
  schema: FrameSchema,
  used: readonly string[],
  { header = "auto", unusedColumns }: NewFileOptions,
): Result<Sampled> {
  const sample = sampleOf(text);
  const named = header === "no" ? undefined : byName(sample, schema, used);
  // A single match may be a category that is spelled like a column.
  const isCertain = named !== undefined && (named.matches > 1 || header === "yes");
  const layout = isCertain ? named : (byPosition(sample, schema, used, header) ?? named);
  const keys = layout?.names.map(nameKey) ?? [];
  const needed = used.filter((name) => !unusedColumns?.includes(name));
  const absent = needed.filter((name) => !keys.includes(nameKey(name)));
  if (layout === undefined || !used.some((name) => keys.includes(nameKey(name))))
    return err(
      `found none of the model's columns, which are ${listNames(used)}. Name them in a header, or give the ${schema.fileColumns.length} columns of the training file in its order, with or without the target (--no-header)`,
    );
  if (absent.length > 0)
    return err(
      `the file lacks the ${absent.length === 1 ? "column" : "columns"} ${listNames(absent)}, which the model uses. Use the names of the training file, and add an empty column where you have no values`,
    );
  return ok(layout);
}

export function findNewLayout(text: string, schema: FrameSchema, options: NewFileOptions): Result<NewLayout> {
  const { ranges, reader: version = READER_VERSION } = options;
  const used = [...new Set(schema.columns.map(({ source }) => source))];
  const located = locateColumns(text, schema, used, options);
  if (!located.ok) return located;
  const layout = located.value;
  const keys = layout.names.map(nameKey);
  const notes = layout.isByPosition ? ["The columns are taken in the order of the training file."] : [];
  const cellsOf = (name: string): readonly string[] =>
    layout.rows.map((cells) => cells[keys.indexOf(nameKey(name))] ?? "");
  const ruleOf = (name: string) => schema.columns.find(({ source }) => source === name);
  const numbers = used.filter((name) => ruleOf(name)?.kind === "number").flatMap(cellsOf);
  const ofFile = decimalShownBy(numbers) ?? options.assumedDecimal;
  const chosen = options.decimal === "point" || options.decimal === "comma" ? options.decimal : undefined;
  const converter = <Value>(
    name: string,
    find: (range: ColumnRange, cells: readonly string[], decimal: Decimal) => Rescaling<Value> | undefined,
    decimal: Decimal = "point",
  ) => {
    const range = ranges?.find(({ column }) => column === name);
    const found = range && find(range, cellsOf(name), decimal);
    if (found !== undefined) notes.push(found.note);
    return found?.convert;
  };
  const sources = used.map((name): Source => {
    const [rule, cells] = [ruleOf(name), cellsOf(name)];
    let shown: Conventions = { decimal: chosen ?? decimalShownBy(cells) ?? ofFile };
    if (rule?.kind === "date") {
      const { order, doubtful } = orderOf(cells);
      shown = order !== "unknown" && (doubtful === undefined || rule.order === "unknown") ? { order } : {};
      if (doubtful !== undefined && rule.order === "unknown")
        notes.push(
          `${name} does not show what ${quoted(doubtful)} means, and is read with ${orderText(order)}.`,
        );
    }
    const trained = trainedTimeOf(schema, name, ranges);
    const reader = sourceReader(schema, name, {
      ...shown,
      durationOf: ranges && durationReader(cells, version),
      align: version < 3 ? undefined : (moment) => alignedMoment(moment, trained),
    });
    const convert =
      rule?.kind === "number"
        ? converter(name, rescalingOf, shown.decimal ?? rule.decimal)
        : converter(name, durationRescalingOf);
    const read: Source["read"] =
      convert === undefined
        ? reader.read
        : (cell, values, at) => reader.read(convert(String(cell)) ?? cell, values, at);
    const parts = new PartWatch(name, trained);
    return { name, position: keys.indexOf(nameKey(name)), expected: reader.expected, read, parts };
  });
  const { delimiter, skipped, names } = layout;
  const [targetAt, targets] = [keys.indexOf(nameKey(schema.target)), cellsOf(schema.target)];
  const decimal = chosen ?? decimalShownBy(targets) ?? ofFile ?? schema.columns[0]?.decimal ?? "point";
  const readTarget = targetReader(targets, decimal, options.classes);
  const convertTarget =
    converter(schema.target, rescalingOf, decimal) ??
    (version < 3 || options.classes ? undefined : durationReader(targets, version));
  const targetOf = (texts: readonly string[]): number =>
    targetAt < 0 ? Number.NaN : (convertTarget?.(texts[targetAt] ?? "") ?? readTarget(texts[targetAt] ?? ""));
  return ok({ delimiter, skipped, header: layout.header, names, sources, targetOf, notes });
}

function durationReader(sample: readonly string[], version: ReaderVersion): Conventions["durationOf"] {
  const hasMinutes = sample.some(startsWithMinutes);
  return version < 3 ? durationOf : (cell) => exactDurationOf(cell, hasMinutes);
}

/** The record that names most of the training file's columns. A file of one column keeps that file's delimiter. */
function byName(
  sample: string,
  schema: FrameSchema,
  used: readonly string[],
): (Sampled & { readonly matches: number }) | undefined {
  const known = new Set([...schema.fileColumns, ...used].map(nameKey));
  let best: ReturnType<typeof byName>;
  for (const delimiter of new Set([schema.delimiter, ...DELIMITERS])) {
    const { records } = splitSample(sample, delimiter);
    for (const [skipped, header] of records.slice(0, TITLES_MAX).entries()) {
      const matches = new Set(header.map(nameKey).filter((key) => known.has(key))).size;
      if (matches <= (best?.matches ?? 0)) continue;
      const [names, rows] = [distinctNames(header), records.slice(skipped + 1)];
      best = { delimiter, skipped, header, names, rows, matches, isByPosition: false };
    }
  }
  return best;
}

/** The training file's columns, or those without the target, or only those in use: whichever reads the first rows best. */
function byPosition(
  sample: string,
  schema: FrameSchema,
  used: readonly string[],
  hasHeader: string,
): Sampled | undefined {
  const { fileColumns, target } = schema;
  const { delimiter, skipped } = findLayout(sample, "no") ?? { delimiter: schema.delimiter, skipped: 0 };
  const records = splitSample(sample, delimiter).records.slice(skipped);
  const first = records[0] ?? [];
  const filled = Math.max(...records.map((cells) => cells.findLastIndex((cell) => cell !== "") + 1));
  const readers = new Map(used.map((name) => [name, sourceReader(schema, name)]));
  const scratch = new Float32Array(schema.columns.length);
  const fitOf = (names: readonly string[], rows: Records): number => {
    const results = rows.flatMap((cells) =>
      names.flatMap((name, i) => (cells[i] ? (readers.get(name)?.read(cells[i], scratch, 0) ?? []) : [])),
    );
    return results.filter((isRead) => isRead).length / Math.max(1, results.length);
  };
  const [names] =
    [
      fileColumns,
      fileColumns.filter((name) => name !== target),
      fileColumns.filter((name) => readers.has(name)),
    ]
      .filter(({ length }) => length >= filled && length <= first.length)
      .map((one) => [one, fitOf(one, records)] as const)
      .filter(([, fit]) => fit > 0.5 || hasHeader === "no")
      .sort((a, b) => b[1] - a[1] || b[0].length - a[0].length)[0] ?? [];
  if (names === undefined || filledCount(first) === 0) return undefined;
  const isRow = hasHeader === "auto" ? fitOf(names, [first]) >= 0.5 : hasHeader === "no";
  // Other names than those of training mean other columns, unless training had no names.
  if (!isRow && schema.hasHeader) return undefined;
  return { delimiter, skipped, header: isRow ? null : first, names, rows: records, isByPosition: true };
}

function decimalShownBy(cells: readonly string[]): Decimal | undefined {
  const kinds = new Set(cells.map((cell) => (splitQuantity(cell)?.cell ?? readCell(cell)).kind));
  if (kinds.has(CELL.decimalPoint) === kinds.has(CELL.decimalComma)) return undefined;
  return kinds.has(CELL.decimalPoint) ? "point" : "comma";
}

// A sheet's CSV holds only what the formats show, so a new file may have fewer or more parts of a time than training had.

const DAY_SECONDS = 86_400;
/** The day number of a time without a date stays below 100 hours. */
const CLOCK_DAYS_MAX = 5;
/** Fewer rows may all be below 24 hours by chance. */
const WRAPPED_ROWS_MIN = 20;

/** What training saw in a column. A part is used if it varied. */
interface TrainedTime {
  readonly range: ColumnRange | undefined;
  readonly hasDate: boolean;
  readonly usesDate: boolean;
  readonly usesTime: boolean;
  readonly usesSeconds: boolean;
  readonly isInSeconds: boolean;
}

function trainedTimeOf(schema: FrameSchema, name: string, ranges: readonly ColumnRange[] = []): TrainedTime {
  const rules = schema.columns.filter(({ source }) => source === name);
  const uses = (...parts: readonly DatePart[]): boolean =>
    rules.some((rule) => rule.kind === "date" && parts.includes(rule.part));
  const range = ranges.find(({ column }) => column === name);
  const usesDate = uses("year", "month", "day", "weekday");
  return {
    range,
    hasDate:
      usesDate ||
      (uses("day number") && range !== undefined && Math.max(-range.low, range.high) > CLOCK_DAYS_MAX),
    usesDate,
    usesTime: uses("hour", "minute", "second of day"),
    usesSeconds: uses("second of day"),
    isInSeconds: rules.some((rule) => rule.kind === "number" && rule.unit === "s"),
  };
}

/** Keeps the day number on the scale of training: drops a part that training lacked, and supplies one that was constant. */
function alignedMoment(moment: Moment, { range, hasDate, usesDate, usesTime }: TrainedTime): Moment {
  if (range === undefined) return moment;
  const day = Math.floor(range.low);
  if (!hasDate) return Math.abs(moment.days) > CLOCK_DAYS_MAX ? { ...moment, days: Number.NaN } : moment;
  if (!usesDate) return Number.isNaN(moment.days) ? { ...moment, days: day } : moment;
  const seconds = (range.low - day) * DAY_SECONDS;
  return !usesTime && (seconds === 0 || moment.seconds === 0) ? { ...moment, seconds } : moment;
}

interface Part {
  readonly name: string;
  readonly isLackingIn: (cell: string) => boolean;
  /** Whether so many rows without the part cannot be chance. A workbook's midnight, for one, has no time of day. */
  readonly isTelling: (lacking: number, rows: number) => boolean;
}

function partsOf({
  range,
  hasDate,
  usesDate,
  usesTime,
  usesSeconds,
  isInSeconds,
}: TrainedTime): readonly Part[] {
  const { low = 0, high = 0 } = range ?? {};
  const inAll: Part["isTelling"] = (lacking, rows) => lacking === rows;
  const parts: readonly (Part | false)[] = [
    usesDate && {
      name: "a date",
      isLackingIn: (cell) => /^\d+(:| ?[ap])/i.test(cell) && Number.isNaN(readMoment(cell, "unknown")?.days),
      isTelling: () => true,
    },
    usesTime && {
      name: "a time of day",
      isLackingIn: (cell) => !/:|\d ?[ap]\.?m|\d{8}t?\d{6}/i.test(cell),
      isTelling: (lacking, rows) => lacking === rows || 2 * lacking > rows + 1,
    },
    usesSeconds && {
      name: "seconds",
      isLackingIn: (cell) => !/:\d\d:|\d{8}t?\d{6}/i.test(cell),
      isTelling: inAll,
    },
    (isInSeconds ? !(Number.isInteger(low) && Number.isInteger(high)) : usesSeconds && !hasDate) && {
      name: "fractions of a second",
      isLackingIn: (cell) => cell.includes(":") && !/\d[.,]\d/.test(cell),
      isTelling: inAll,
    },
    (isInSeconds ? high > DAY_SECONDS : usesTime && !hasDate && high > 1) && {
      name: "hours beyond 24",
      isLackingIn: (cell) => (exactDurationOf(cell, false) ?? DAY_SECONDS) < DAY_SECONDS,
      isTelling: (lacking, rows) => lacking === rows && rows >= WRAPPED_ROWS_MIN,
    },
  ];
  return parts.filter((part) => part !== false);
}

/** Counts the cells of one column that lack a part which the model uses. */
class PartWatch {
  readonly #column: string;
  readonly #tallies: readonly { readonly part: Part; lacking: number; example: string }[];
  #rows = 0;

  constructor(column: string, trained: TrainedTime) {
    this.#column = column;
    this.#tallies = partsOf(trained).map((part) => ({ part, lacking: 0, example: "" }));
  }

  /** Takes a cell that was readable or missing. */
  add(cell: string): void {
    if (this.#tallies.length === 0 || !/\d/.test(cell)) return;
    this.#rows++;
    for (const tally of this.#tallies) {
      if (!tally.part.isLackingIn(cell)) continue;
      tally.lacking++;
      tally.example ||= cell;
    }
  }

  note(): string | undefined {
    const found = this.#tallies.find(
      ({ part, lacking }) => lacking > 0 && part.isTelling(lacking, this.#rows),
    );
    return (
      found &&
      `${this.#column} lacks ${found.part.name}, which the model uses, in ${found.lacking} of ${pluralize(this.#rows, "row")}, such as ${quoted(found.example)}. The predictions may be wrong. If the file was exported from a workbook, use the workbook itself.`
    );
  }
}

// Reads the target in a new file, so that predictions can be scored.

/** Gives a clean cell's number, or the index of its class: −1 for a class that is not listed, and NaN without a value. */
function targetReader(
  sample: readonly string[],
  decimal: Decimal,
  classes: readonly string[] | undefined,
): (cell: string) => number {
  if (classes === undefined) {
    const unit = unitOf(sample) ?? "";
    return (cell) => {
      const plain = readCell(cell);
      const { kind, value } = (plain.kind === CELL.text && readQuantity(cell, unit)) || plain;
      return numberOfCell(kind, value, decimal);
    };
  }
  const indices = new Map(classes.map((name, index) => [keyOf(name, "point"), index]));
  const spelled = new Map(classes.map((name, index) => [name, index]));
  return (cell) => {
    const index = spelled.get(cell) ?? indices.get(keyOf(cell, decimal));
    return index ?? (readCell(cell).kind <= CELL.none ? Number.NaN : -1);
  };
}

function keyOf(text: string, decimal: Decimal): string | number {
  const { kind, value } = readCell(text);
  return isNumber(kind) ? numberOfCell(kind, value, decimal) : categoryKey(text);
}
