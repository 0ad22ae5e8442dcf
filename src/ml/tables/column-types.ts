/** Detects each column's type, and applies the user's corrections and choice of target. */

/**
 * **Codes that look like numbers.** A class is named as the file writes it, such as `07`. Where a column
 * of categories spells one number in two ways, such as `1.1` and `1.10`, they are two categories. A number with one
 * spelling matches any other in a new file, so `7` finds `07`.
 *
 * A column with both spellings is read as categories if `--types` says so, if it has a name such as `version` or
 * `code`, or if it has at most 30 values (a target: 10) and five rows of each spelling. Unless it was declared, `1`
 * and `1.0` count as one. With over 4,096 distinct numbers the spellings are merged.
 *
 * @format Preprocessing
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { TableSettings } from "../learning/index.ts";
import { CELL, type Cell, isNumber, nameKey, quoted } from "./cells.ts";
import { Column } from "./column.ts";
import { readFormattedType } from "./formatted-types.ts";
import { roleOf, wordsOf } from "./identifiers.ts";
import type { Table } from "./read-table.ts";
import { readSplitChoice } from "./split-choice.ts";
import type { Dates } from "./text-columns.ts";
import { type Decimal, decimalOf, distinctNumbers, numberReader } from "./values.ts";

export type ColumnType = "number" | "category" | "ignore";

/** A date is read as numbers, and its order may be given. */
export type Correction = ColumnType | "date" | "dmy" | "mdy";

const DATE_WORDS: readonly Correction[] = ["date", "dmy", "mdy"];
const TYPE_WORDS: ReadonlyMap<string, ColumnType> = new Map([
  ["number", "number"],
  ["numeric", "number"],
  ["category", "category"],
  ["categorical", "category"],
  ["ignore", "ignore"],
]);

/** With this share of numbers, the other cells are more likely mistakes than categories. */
const NUMERIC_SHARE = 0.8;
/** A target of whole numbers with at most this many values is taken for classes. */
const NUMERIC_CLASSES_MAX = 10;
const FREE_TEXT_WORDS_MIN = 8;
const CATEGORY_ROWS_MIN = 5;
const NAMES_LISTED = 30;
const DATE =
  /^(\d{1,4}[-./]\d{1,2}[-./]\d{1,4}|\d{1,2}[- ][a-z]{3,9}[- ]\d{2,4}|[a-z]{3,9} \d{1,2}, \d{4})(\b|T)/i;

export interface TypedColumn {
  readonly column: Column;
  readonly isTarget: boolean;
  readonly detected: ColumnType;
  readonly type: ColumnType;
  /** Why it is ignored, unless the user said so. */
  readonly reason: string | undefined;
  readonly decimal: Decimal;
  /** Why it cannot be read as its type. */
  readonly problem: string | undefined;
  readonly notes: readonly string[];
  /** Present if its numbers were written with units. `column` then holds them without. */
  readonly unit?: string;
  /** Present if it is read as the parts of dates. Its type is then `number`. */
  readonly dates?: Dates;
}

/** An empty target is allowed, so that a preview can show the types before one is chosen. */
export function typeColumns(table: Table, settings: TableSettings): Result<readonly TypedColumn[]> {
  const target = settings.target === "" ? ok(undefined) : findColumn(table, settings.target);
  if (!target.ok) return target;
  const corrections = readCorrections(table, settings.types);
  if (!corrections.ok) return corrections;
  const split = readSplitChoice(settings);
  const named = split.ok && split.value.kind === "group" ? findColumn(table, split.value.column) : undefined;
  const groupColumn = named?.ok ? named.value : undefined;
  return ok(
    table.columns.map((column): TypedColumn => {
      const context = { table, isTarget: column === target.value, decimal: settings.decimal };
      const correction = corrections.value.get(column);
      const isDate = correction === "date" || correction === "dmy" || correction === "mdy";
      const typed = typeColumn(column, context, isDate ? "number" : correction);
      const formatted = readFormattedType(typed, correction, (one) => typeColumn(one, context, "number"));
      const read = keepCodesApart(formatted, correction);
      // The held-out groups are new to the model, so their names could teach it nothing.
      const isLeftOut = column === groupColumn && correction === undefined && !context.isTarget;
      return isLeftOut
        ? { ...read, type: "ignore", detected: "ignore", reason: "groups of the split", problem: undefined }
        : read;
    }),
  );
}

interface Context {
  readonly table: Table;
  readonly isTarget: boolean;
  readonly decimal: string;
}

function typeColumn(column: Column, context: Context, corrected: ColumnType | undefined): TypedColumn {
  const separator = decimalOf(context.table, column, context.decimal);
  const decimal = separator.ok ? separator.value : "point";
  const { type: detected, reason } = detect(column, decimal, context);
  const type = corrected ?? detected;
  const unreadable = corrected === undefined ? strayText(column) : withoutNumbers(column);
  const problem = type === "number" ? (separator.ok ? unreadable : separator.error) : undefined;
  const { isTarget } = context;
  return {
    column,
    isTarget,
    detected,
    type,
    reason: corrected ? undefined : reason,
    decimal,
    problem,
    notes: [],
  };
}

export function listNames(names: readonly string[]): string {
  const more = names.length > NAMES_LISTED ? ` and ${names.length - NAMES_LISTED} more` : "";
  return names.slice(0, NAMES_LISTED).map(quoted).join(", ") + more;
}

export function findColumn(table: Table, name: string): Result<Column> {
  const key = nameKey(name);
  const column = table.columns.find((one) => nameKey(one.name) === key);
  if (column !== undefined) return ok(column);
  const hint = table.hasHeader
    ? ""
    : ". The first row was taken for data; if it names the columns, add --header";
  return err(`there is no column ${quoted(name)}; the columns are ${listNames(table.names)}${hint}`);
}

function readCorrections(table: Table, text: string): Result<ReadonlyMap<Column, Correction>> {
  const corrections = new Map<Column, Correction>();
  for (const entry of text.split(/[,;]/).filter((one) => one.trim() !== "")) {
    const [, name = "", word = ""] = /^(.*)[:=](.*)$/.exec(entry) ?? [];
    const key = word.trim().toLowerCase();
    const type = TYPE_WORDS.get(key) ?? DATE_WORDS.find((one) => one === key);
    if (type === undefined)
      return err(
        `write each type as COLUMN:number, COLUMN:category, COLUMN:date (or :dmy, :mdy) or COLUMN:ignore; got ${quoted(entry)}`,
      );
    const column = findColumn(table, name);
    if (!column.ok) return column;
    corrections.set(column.value, type);
  }
  return ok(corrections);
}

export function missingCount(column: Column): number {
  return column.count(CELL.missing) + column.count(CELL.none);
}

function numberCount(column: Column): number {
  return column.length - missingCount(column) - column.count(CELL.text);
}

function detect(
  column: Column,
  decimal: Decimal,
  { table, isTarget }: Context,
): { type: ColumnType; reason?: string } {
  const present = column.length - missingCount(column);
  const numbers = numberCount(column);
  const numberAt = numberReader(column, decimal);
  const isNumeric = numbers > 0 && numbers >= NUMERIC_SHARE * present;
  const distinct = distinctNumbers(column, numberAt, isNumeric ? NUMERIC_CLASSES_MAX + 1 : present);
  if (isTarget) {
    const isFew = distinct.size <= Math.max(2, Math.min(NUMERIC_CLASSES_MAX, present / 3));
    return { type: isNumeric && !(isFew && [...distinct].every(Number.isInteger)) ? "number" : "category" };
  }
  const values = distinct.size + column.words.length;
  if (present === 0) return { type: "ignore", reason: "empty" };
  if (values === 1 && present === column.length) return { type: "ignore", reason: "constant" };
  if (isNumeric) {
    const role = roleOf(column, numberAt, table.hasHeader);
    if (role === "identifier") return { type: "ignore", reason: role };
    return { type: role === "code" ? "category" : "number" };
  }
  if (DATE.test(column.words[0] ?? "")) return { type: "ignore", reason: "dates" };
  const isEndless = column.hasTooManyWords && !areWordsFrequent(column);
  const isFreeText = isEndless || (values >= FREE_TEXT_WORDS_MIN && 2 * values > present);
  return isFreeText ? { type: "ignore", reason: "identifier or free text" } : { type: "category" };
}

/** Whether the words that a full column has listed recur as categories do. */
function areWordsFrequent({ kinds, values, words, length }: Column): boolean {
  let listed = 0;
  for (let row = 0; row < length; row++) if (kinds[row] === CELL.text && values[row] !== -1) listed++;
  return listed >= CATEGORY_ROWS_MIN * words.length;
}

function strayText({ examples, name, kinds }: Column): string | undefined {
  const stray = examples[CELL.text];
  if (stray === undefined) return undefined;
  const skip =
    kinds[0] === CELL.text
      ? ". If that line is not data, give the line where the data starts (--data-line M)"
      : "";
  return `line ${stray.line}, column ${quoted(name)}: ${quoted(stray.text)} is not a number; correct it, or set the column's type (--types ${nameKey(name)}:number reads such cells as missing; or :category, :ignore)${skip}`;
}

function withoutNumbers(column: Column): string | undefined {
  if (numberCount(column) > 0) return undefined;
  return `column ${quoted(column.name)} has no numbers; set its type to category or ignore`;
}

/** These name codes, whatever their cells look like. */
const CODE_WORD =
  /^(version|ver|release|revision|rev|build|firmware|code|section|chapter|clause|icd|zip|postcode|sku)$/;
/** Without such a name, a column with more spellings than this is a measurement that is written unevenly. */
const UNNAMED_SPELLINGS_MAX = { input: 30, target: 10 };
/** A rarer spelling is more likely a slip than a code. */
const SPELLING_ROWS_MIN = 5;

/** Two or more spellings of one number, each with its count of rows. */
type Clash = ReadonlyMap<string, number>;

/**
 * In a column of categories, numbers that the file spells in several ways become texts. The other numbers stay, so `7` in a
 * new file still means the category `07`, as it must after a spreadsheet has dropped the zero.
 */
function keepCodesApart(typed: TypedColumn, correction: Correction | undefined): TypedColumn {
  const { column, type, reason, dates, unit } = typed;
  const isOpen = correction === undefined && (type === "number" || reason === "constant");
  if ((type !== "category" && !isOpen) || dates !== undefined || unit !== undefined) return typed;
  const clashes = clashesOf(typed, correction === "category");
  const [first] = clashes;
  if (first === undefined) return typed;
  const both = `${column.name} has both ${[...first.keys()].slice(0, 2).map(quoted).join(" and ")}`;
  const option = `--types ${nameKey(column.name)}`;
  if (isOpen && !looksLikeCodes(typed, clashes)) {
    const note = `${both}, which are read as one number; ${option}:category keeps them apart.`;
    const isFew = column.numberSpellings.length <= UNNAMED_SPELLINGS_MAX.input;
    return isFew ? { ...typed, notes: [...typed.notes, note] } : typed;
  }
  const note = isOpen
    ? `${both}, so it is read as categories; ${option}:number reads it as numbers.`
    : `${both}, which are kept apart as categories.`;
  return {
    ...typed,
    column: withTexts(column, new Set(clashes.flatMap((clash) => [...clash.keys()]))),
    ...(isOpen && { type: "category", detected: "category", reason: undefined, problem: undefined }),
    notes: [...typed.notes, note],
  };
}

/** Files that were joined often have both `1` and `1.0`, so these differ only in a column that the user has declared. */
function clashesOf({ column, decimal }: TypedColumn, isDeclared: boolean): readonly Clash[] {
  const numberAt = numberReader(column, decimal);
  const byValue = new Map<number, Map<string, number>>();
  for (let row = 0; row < column.length && column.numberSpellings.length > 1; row++) {
    const spelling = column.numberSpellingAt(row);
    if (spelling === undefined) continue;
    const counts = byValue.get(numberAt(row)) ?? new Map<string, number>();
    byValue.set(numberAt(row), counts.set(spelling, (counts.get(spelling) ?? 0) + 1));
  }
  const codesAmong = (clash: Clash): number =>
    new Set(
      [...clash.keys()]
        .filter((text) => /^\d+([.,]\d+)?$/.test(text))
        .map((text) => text.replace(/[.,]0+$/, "")),
    ).size;
  return [...byValue.values()].filter((clash) => (isDeclared ? clash.size : codesAmong(clash)) > 1);
}

function looksLikeCodes({ column, isTarget }: TypedColumn, clashes: readonly Clash[]): boolean {
  if (wordsOf(column.name).some((word) => CODE_WORD.test(word))) return true;
  return (
    column.numberSpellings.length <= UNNAMED_SPELLINGS_MAX[isTarget ? "target" : "input"] &&
    clashes.every((clash) => Math.min(...clash.values()) >= SPELLING_ROWS_MIN)
  );
}

function withTexts(given: Column, codes: ReadonlySet<string>): Column {
  const column = new Column(given.name, given.length, codes);
  const unlisted = given.unlistedTexts();
  for (let row = 0; row < given.length; row++) {
    const [kind, value] = [given.kinds[row] as Cell["kind"], given.values[row] as number];
    const { line = 0, text: example = "" } = given.examples[kind] ?? {};
    const word = kind === CELL.text ? (given.words[value] ?? unlisted.next().value) : undefined;
    const text = word ?? given.numberSpellingAt(row) ?? example;
    column.push({ kind: isNumber(kind) && codes.has(text) ? CELL.text : kind, value }, text, line);
  }
  // An exported model matches a category by the spellings that the file has.
  column.copySpellings(given);
  return column;
}
