/** Splits a frame as the user chose, and finds the other splits that its rows call for. */

/**
 * Without `--split`, the columns are searched for a time order and for groups, also those that are ignored. The model
 * is then scored on such a split too, which changes neither the test score nor the written model. A large table is
 * sampled for this.
 *
 * - **Time:** four steps in five ascend or descend in a column of dates, periods, years or Unix times. Other numbers
 *   need a name such as `week` or `t`, and an unbroken order. Dates of birth do not count.
 * - **Group:** a tenth of the rows share an identifier. It has a name such as `patient_id` and at least 8 values. Or
 *   it has at least 20 values, and is codes such as `P017`, ignored text, or a category that fixes another column. At
 *   most two are checked, in five folds, or in one above 3,000 rows.
 *
 * @reference parameters Training: splits
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Fold, Frame, FrameTask, OtherSplit } from "../learning/index.ts";
import { CELL, nameKey, quoted } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { momentText } from "./dates.ts";
import { foldsOf, forwardFoldsOf, laterFoldOf, splitByTime, splitFrame } from "./frame-split.ts";
import { namesIdentifier, wordsOf } from "./identifiers.ts";
import { copiedAmong, type Repeats } from "./repeats.ts";
import type { Selection } from "./selection.ts";
import { datesOf } from "./text-columns.ts";
import { numberReader } from "./values.ts";

type SplitPlan = Pick<
  FrameTask,
  "train" | "validation" | "test" | "copied" | "splitBy" | "groupOf" | "otherSplits" | "folds" | "notes"
>;

/** Each costs a fit. */
const IDENTIFIERS_CHECKED = 2;
/** Up to here every group is scored once, because a fifth of them is too few to tell. */
const ALL_FOLDS_ROWS_MAX = 3_000;
/** With fewer groups most strata would hold only one, and keep it for training. */
const STRATIFIED_GROUPS_MIN = 20;

export function planSplit(selection: Selection, frame: Frame, repeats: Repeats): Result<SplitPlan> {
  const { split, seed } = selection;
  if (split.kind === "time") return planByTime(selection, split.column);
  if (split.kind === "group") return planByGroup(selection, frame, split.column);
  const parts = splitFrame(frame, repeats.firstOf, seed);
  if (parts.validation.length < 2)
    return err(`too few distinct rows of each class of ${quoted(frame.target.name)} to validate and test on`);
  return ok({
    ...parts,
    copied: copiedAmong(parts.train, repeats),
    splitBy: "random",
    otherSplits: split.kind === "auto" ? otherSplitsOf(selection, frame) : [],
    folds: (rows) => foldsOf(frame, rows, repeats.firstOf, seed),
    notes: [],
  });
}

function planByTime({ rows }: Selection, typed: TypedColumn): Result<SplitPlan> {
  const { name } = typed.column;
  const times = timesOf(typed, rows);
  if (times === undefined)
    return err(`a split by time needs dates or numbers, but column ${quoted(name)} has other text`);
  const { values, textAt } = times;
  const parts = splitByTime(values);
  if (parts === undefined || parts.validation.length < 2)
    return err(`column ${quoted(name)} has too few different times for training, validation and test rows`);
  const startOf = (part: Uint32Array): string =>
    textAt(part.reduce((first, row) => ((values[row] as number) < (values[first] as number) ? row : first)));
  const missing = values.filter(Number.isNaN).length;
  return ok({
    ...parts,
    splitBy: `time:${name}`,
    otherSplits: [],
    folds: (some) => forwardFoldsOf(values, some),
    notes: [
      `The rows are split by ${name}: the validation rows begin at ${startOf(parts.validation)}, and the test rows at ${startOf(parts.test)}.`,
      ...(missing > 0 ? [`Rows without a time in ${name} are training rows: ${missing}.`] : []),
    ],
  });
}

function planByGroup({ rows, seed }: Selection, frame: Frame, typed: TypedColumn): Result<SplitPlan> {
  const { name } = typed.column;
  const { firstOf, count, repeated } = groupsOf(typed, rows);
  const parts = splitFrame(frame, firstOf, seed, count >= STRATIFIED_GROUPS_MIN);
  if (count < 3 || parts.validation.length < 2)
    return err(`column ${quoted(name)} has too few groups for training, validation and test rows: ${count}`);
  const tested = new Set(parts.test.map((row) => firstOf[row] as number)).size;
  const note =
    repeated === 0
      ? `No two rows have the same ${name}, so the split by it is a random one.`
      : `The rows are split by ${name}: each of its ${count} groups is in one split, and the test rows hold ${tested}.`;
  return ok({
    ...parts,
    splitBy: `group:${name}`,
    groupOf: firstOf,
    otherSplits: [],
    folds: (some) => foldsOf(frame, some, firstOf, seed),
    notes: [note],
  });
}

function otherSplitsOf({ typed: all, rows, seed }: Selection, frame: Frame): readonly OtherSplit[] {
  const columns = all.filter(({ isTarget }) => !isTarget);
  const everyRow = rows.map((_, at) => at);
  const splits: OtherSplit[] = [];
  const named = (kind: OtherSplit["kind"], { column: { name } }: TypedColumn) => ({
    kind,
    column: name,
    option: `--split ${kind}:${/^[\w.-]+$/.test(name) ? name : nameKey(name)}`,
  });
  const order = findTimeOrder(columns, rows);
  if (order !== undefined)
    splits.push({
      ...named("time", order.typed),
      finding: `The rows are in the order of ${order.typed.column.name}`,
      folds: () => laterFoldOf(order.times.values),
    });
  const others = columns.filter((typed) => typed !== order?.typed);
  for (const { typed, groups } of findRepeatedIdentifiers(others, rows, frame).slice(0, IDENTIFIERS_CHECKED))
    splits.push({
      ...named("group", typed),
      finding: `${typed.column.name} repeats, with ${groups.count} values in ${rows.length} rows`,
      groupOf: groups.firstOf,
      folds: (): readonly Fold[] =>
        foldsOf(frame, everyRow, groups.firstOf, seed).slice(
          0,
          rows.length > ALL_FOLDS_ROWS_MAX ? 1 : undefined,
        ),
    });
  return splits;
}

/** For the preview, and for models that are not scored on the other splits. */
export function otherSplitNote({ finding, kind, option }: OtherSplit): string {
  const advice = kind === "time" ? "holds out the latest rows" : "keeps the rows of each together";
  return `${finding}, so a random split may score too high. A split by ${kind} (${option}) ${advice}.`;
}

const SECONDS_PER_DAY = 86_400;
const ROWS_MIN = 20;

const YEAR_WORD = /^(year|yr|yyyy|fy|season|jahr|année|annee|año|ano|anno)$/;
const TIME_WORD =
  /^(date|datetime|time|timestamp|ts|t|epoch|unixtime|day|week|month|quarter|period|step|timestep|datum|zeit|fecha|yyyymm)$/;
/** A file that is sorted by these is not in the order in which its rows came about. */
const NO_ROW_TIME = /^(birth\w*|born|dob|built|founded|geburt\w*|per)$/;
/** Quarters and weeks, as in `2024Q1`, `2024-W05` and `Q1 2024`, and years such as `FY2024` and `2023/24`. */
const PERIOD = /^(?:fy ?)?(\d{4})(?:\W?[qwhm](\d\d?)|[-/]\d{2,4})?$|^[qwh](\d\d?)\W(\d{4})$/i;
/** Years, and Unix times in seconds and in milliseconds. Whole numbers in one of these ranges need no telling name. */
const TIME_RANGES = [
  [1_900, 2_100],
  [9e8, 2.2e9],
  [9e11, 2.2e12],
] as const;
/** A file with one series after another, or with a few late rows, has this share of its steps in one direction. */
const ORDERED_SHARE = 0.8;
/** With fewer steps that share is reached by chance, so all must agree. */
const STEPS_MIN = 20;

const ENTITY =
  /^(patient|subject|participant|person|individual|customer|cust|client|user|member|student|pupil|employee|account|household|family|session|device|machine|sensor|player|driver|speaker|author|animal|proband|kunde|store|shop|order|invoice|policy|case|serial)(no|nr|num|number|nummer|code|key|ref|name)?$|^(e?mail(address)?|mrn|ssn|vin|imei)$/;
const CODE = /^(?=.*\d)[\p{L}\d_#-]{3,}$/u;
const GROUPS_MIN = { named: 8, unnamed: 20 };
/** Of the rows, those that share their identifier with another. Fewer cannot change a score much. */
const REPEATED_SHARE = 0.1;
/** An attribute with fewer values may be constant within groups by chance, or be a coarser category. */
const ATTRIBUTE_VALUES_MIN = 8;

interface Times {
  /** For each row of the frame; NaN where it is missing. */
  readonly values: Float64Array;
  readonly textAt: (row: number) => string;
  /** Whether the cells are dates or periods, and not bare numbers. */
  readonly isCalendar: boolean;
}

/** Also of an ignored column. `rows` are the table's rows that the frame holds. Undefined for other text. */
function timesOf(typed: TypedColumn, rows: Uint32Array): Times | undefined {
  const { column, decimal, type } = typed;
  const dates = typed.dates ?? (type === "number" ? undefined : datesOf(column, undefined));
  if (dates !== undefined) {
    const momentAt = (row: number) => ({
      days: dates.days[row] as number,
      seconds: dates.seconds[row] as number,
    });
    const values = Float64Array.from(rows, (row) => {
      const { days, seconds } = momentAt(row);
      return (days || 0) * SECONDS_PER_DAY + seconds + (dates.fractions?.[row] ?? 0);
    });
    return { values, textAt: (row) => momentText(momentAt(rows[row] as number)), isCalendar: true };
  }
  if (2 * column.count(CELL.text) < column.length) {
    const values = Float64Array.from(rows, numberReader(column, decimal));
    return { values, textAt: (row) => String(values[row]), isCalendar: false };
  }
  if (!column.words.every((word) => PERIOD.test(word))) return undefined;
  const wordAt = (row: number): string =>
    column.kinds[row] === CELL.text ? (column.words[column.values[row] as number] ?? "") : "";
  const values = Float64Array.from(rows, (row) => periodOf(wordAt(row)));
  return { values, textAt: (row) => wordAt(rows[row] as number), isCalendar: true };
}

function periodOf(text: string): number {
  const [, year, part, partFirst, yearLast] = PERIOD.exec(text) ?? [];
  return 100 * Number(year ?? yearLast) + Number(part ?? partFirst ?? 0);
}

/** The column in whose order the rows are, ascending or descending: the most orderly, and of those the finest. */
function findTimeOrder(
  columns: readonly TypedColumn[],
  rows: Uint32Array,
): { readonly typed: TypedColumn; readonly times: Times } | undefined {
  if (rows.length < ROWS_MIN) return undefined;
  const found = columns.flatMap((typed) => {
    const words = wordsOf(typed.column.name);
    if (words.some((word) => NO_ROW_TIME.test(word))) return [];
    if (!mayHoldTimes(typed, words)) return [];
    const times = timesOf(typed, rows);
    if (times === undefined) return [];
    const { steps, share } = orderOf(times.values);
    const isAbsolute = times.isCalendar || isInTimeRange(times.values);
    // Months and hours come round again, so only an unbroken order shows that they count the time.
    const isOrdered = share >= (isAbsolute && steps >= STEPS_MIN ? ORDERED_SHARE : 1);
    return isOrdered && (isAbsolute || namesTime(words)) ? { typed, times, steps, share } : [];
  });
  return found.sort((a, b) => b.share - a.share || b.steps - a.steps)[0];
}

function namesTime(words: readonly string[]): boolean {
  return words.some((word) => YEAR_WORD.test(word) || TIME_WORD.test(word));
}

/** A cheap look at the name and the first number, which spares reading most columns of a wide table. */
function mayHoldTimes({ column, dates }: TypedColumn, words: readonly string[]): boolean {
  if (dates !== undefined || column.words.length > 0 || namesTime(words)) return true;
  const first = column.examples[CELL.plain]?.text ?? "";
  return !namesIdentifier(column.name) && (isInTimeRange([Number(first)]) || /^(19|20)\d{6}$/.test(first));
}

function isInTimeRange(values: Iterable<number>): boolean {
  let [lowest, highest] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const value of values)
    if (!Number.isNaN(value)) [lowest, highest] = [Math.min(lowest, value), Math.max(highest, value)];
  return TIME_RANGES.some(([from, to]) => lowest >= from && highest <= to);
}

/** The changes from one row to the next, and the share of them that go the usual way. */
function orderOf(values: Float64Array): { readonly steps: number; readonly share: number } {
  let [rises, falls, last] = [0, 0, Number.NaN];
  for (const value of values) {
    if (value > last) rises++;
    if (value < last) falls++;
    if (!Number.isNaN(value)) last = value;
  }
  return { steps: rises + falls, share: Math.max(rises, falls) / Math.max(1, rises + falls) };
}

interface Groups {
  /** For each row of the frame, the first row of its group. A row without a value is a group of its own. */
  readonly firstOf: Uint32Array;
  readonly count: number;
  /** The rows that have others in their group. */
  readonly repeated: number;
}

function groupsOf({ column, decimal }: TypedColumn, rows: Uint32Array): Groups {
  const numberAt = numberReader(column, decimal);
  const unlisted = column.unlistedKeys();
  // Texts beyond the listed ones come in the order of all the table's rows.
  const keys = Array.from({ length: column.length }, (_, row): string | number | undefined => {
    if (column.kinds[row] !== CELL.text) return Number.isNaN(numberAt(row)) ? undefined : numberAt(row);
    return column.words[column.values[row] as number] ?? `\n${unlisted.next().value}`;
  });
  const firsts = new Map<string | number, number>();
  const sizes = new Uint32Array(rows.length);
  const firstOf = rows.map((row, at) => {
    const key = keys[row];
    const first = key === undefined ? at : (firsts.get(key) ?? at);
    if (key !== undefined && first === at) firsts.set(key, at);
    sizes[first] = (sizes[first] as number) + 1;
    return first;
  });
  return {
    firstOf,
    count: firsts.size,
    repeated: sizes.reduce((sum, size) => sum + (size > 1 ? size : 0), 0),
  };
}

/** Identifiers that several rows share, used or not. Those that their names give away come first. */
function findRepeatedIdentifiers(
  columns: readonly TypedColumn[],
  rows: Uint32Array,
  frame: Frame,
): readonly { readonly typed: TypedColumn; readonly groups: Groups }[] {
  const found = columns.flatMap((typed) => {
    const { column, type, dates, unit } = typed;
    const isNamed = namesIdentifier(column.name) || ENTITY.test(wordsOf(column.name).join(""));
    const isText = 2 * column.count(CELL.text) > column.length;
    const hasFractions = column.count(CELL.decimalPoint) + column.count(CELL.decimalComma) > 0;
    const isCandidate = isNamed || isText || (type !== "number" && !hasFractions);
    if (!isCandidate || dates !== undefined || unit !== undefined) return [];
    const groups = groupsOf(typed, rows);
    if (groups.count < GROUPS_MIN[isNamed ? "named" : "unnamed"]) return [];
    if (groups.repeated < REPEATED_SHARE * rows.length || (isText && timesOf(typed, rows))) return [];
    const isCode = isText && column.words.every((word) => CODE.test(word));
    const isIdentifier =
      isNamed || isCode || (isText && type === "ignore") || hasAttribute(groups, frame, column.name);
    return isIdentifier ? { typed, groups, isNamed } : [];
  });
  return found.sort((a, b) => Number(b.isNamed) - Number(a.isNamed));
}

/** Whether another column is constant within each group, as a patient's height is. A model can tell the groups by it. */
function hasAttribute({ firstOf }: Groups, { columns, target, y }: Frame, name: string): boolean {
  const numbers = columns.flatMap(({ kind, source, values }) =>
    kind === "number" && source !== name ? [values] : [],
  );
  const isConstant = (values: Float32Array | Float64Array): boolean =>
    firstOf.every((first, row) => Object.is(values[first], values[row]));
  if (target.kind === "classification" && isConstant(y)) return true;
  return [...numbers, y].some((values) => isConstant(values) && new Set(values).size >= ATTRIBUTE_VALUES_MIN);
}
