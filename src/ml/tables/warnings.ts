/**
 * **Warnings** name what makes a score look better or less certain than it is: repeated rows, a
 * class with 70% of the rows or ten times the rows of another, and classes with fewer than ten rows.
 *
 * @format Preprocessing
 */

/**
 * **Leaks** are inputs that give the target away. They are reported and stay in use. One column is a leak if, on a
 * sample of 2,000 rows, its nearest neighbours avoid 95% of the majority class's mistakes, or explain 99% of the
 * variance of a numeric target's ranks. So are two columns whose sum or difference is the target, and three whose sum
 * is, among up to 60 numeric columns.
 *
 * @format Preprocessing
 */

import { sum } from "#beam/numeric/index.ts";
import type { Frame, FrameColumn } from "../learning/index.ts";
import { quoted } from "./cells.ts";
import type { Repeats } from "./repeats.ts";
import type { Selection } from "./selection.ts";

const IMBALANCED_SHARE = 0.7;
/** The largest class over the smallest. */
const IMBALANCED_RATIO = 10;
const RARE_ROWS = 10;
const CLASSES_LISTED = 5;

/** A split by time or by group follows its column alone, so repeated rows do not matter to it. */
export function warningsOf(
  selection: Selection,
  frame: Frame,
  repeats: Repeats,
  isRandomSplit: boolean,
): readonly string[] {
  const { table, target } = selection;
  return [
    ...(frame.rows < table.rows ? [`Rows left out for having no target: ${table.rows - frame.rows}.`] : []),
    ...(target.type === "category" ? balanceNotes(selection) : []),
    ...(isRandomSplit ? repeatNotes(repeats, frame.rows) : []),
    ...leakNotes(frame, repeats.firstOf),
  ];
}

function balanceNotes({ strata, classes, rows }: Selection): readonly string[] {
  const sizes = strata.map(([, { length }]) => length);
  const [largest, smallest] = [Math.max(...sizes), Math.min(...sizes)];
  const isImbalanced = largest >= IMBALANCED_SHARE * rows.length || largest >= IMBALANCED_RATIO * smallest;
  // 99.8% must not read as a perfect score.
  const percent = Math.min(99, Math.round((100 * largest) / rows.length));
  const share = largest > 0.99 * rows.length ? "over 99" : percent;
  const rare = strata.flatMap(([, { length }], k) =>
    length < RARE_ROWS ? `${quoted(classes[k] ?? "")} (${length})` : [],
  );
  const more = rare.length > CLASSES_LISTED ? ` and ${rare.length - CLASSES_LISTED} more` : "";
  return [
    isImbalanced && `The classes are imbalanced: always predicting the largest scores ${share}%.`,
    rare.length > 0 &&
      `Classes with too few rows for a reliable score: ${rare.slice(0, CLASSES_LISTED).join(", ")}${more}.`,
  ].filter((note) => note !== false);
}

function repeatNotes({ count, copies }: Repeats, rows: number): readonly string[] {
  const repeat = (some: number): string =>
    `${some} of ${rows} rows ${some === 1 ? "repeats" : "repeat"} the inputs of an earlier row`;
  return [
    copies > 0 && `${repeat(copies)}; repeated rows are kept in one split.`,
    count > copies &&
      `${copies > 0 ? "Another " : ""}${repeat(count - copies)}, as is usual with few distinct values; they are split like any others, so scores are too high if they are copies.`,
  ].filter((note) => note !== false);
}

const SAMPLE_ROWS = 2_000;
const CLASS_ROWS_MIN = 20;
/** A column gives the target if it leaves at most this share of the dummy's error. */
const ERROR_SHARE = { classification: 0.05, regression: 0.01 } as const;
/** With fewer mistakes to avoid, one of many columns avoids them by chance. */
const DUMMY_MISTAKES_MIN = 5;
const SUM_ROWS = 200;
const SUM_ROWS_MIN = 10;
/** Of the target's deviation, for the rounding in a file. */
const SUM_TOLERANCE = 0.002;
/** The search for three terms takes cubic time. */
const TRIPLE_COLUMNS_MAX = 60;

/** Notes. `firstOf` marks copies of rows, which would predict each other. */
function leakNotes(frame: Frame, firstOf: Uint32Array): readonly string[] {
  const { columns, target } = frame;
  const sample = sampleOf(frame, firstOf);
  const answers =
    target.kind === "regression" ? ranksOf(sample, frame.y) : sample.map((row) => frame.y[row] as number);
  const score = target.kind === "regression" ? squaredError : mistakes;
  const dummy = score(answers, []);
  if (dummy < DUMMY_MISTAKES_MIN) return [];
  const leaking = columns.filter(
    (column) => errorOf(column, sample, answers, score) <= ERROR_SHARE[target.kind] * dummy,
  );
  const advice = "is not known when you predict, leave it out";
  const notes = [...new Set(leaking.map(({ source }) => source))].map(
    (source) => `${source} alone gives the target ${target.name}. If it ${advice}: it may be a leak.`,
  );
  const terms = columns.filter(
    (one) => one.kind === "number" && one.name === one.source && !leaking.includes(one),
  );
  const sum =
    target.kind === "regression" && findSum(terms, spread(sample, SUM_ROWS), frame.y, target.deviation);
  return sum
    ? [...notes, `The target ${target.name} equals ${sum}. If a term ${advice}: it may be a leak.`]
    : notes;
}

function spread(rows: readonly number[], count: number): readonly number[] {
  if (rows.length <= count) return rows;
  return Array.from({ length: count }, (_, i) => rows[Math.floor((i * rows.length) / count)] as number);
}

/** Each class gets the same room, so that a rare one is not missed. */
function sampleOf({ rows, target, y }: Frame, firstOf: Uint32Array): readonly number[] {
  const strata: number[][] = target.kind === "regression" ? [[]] : target.classes.map(() => []);
  for (let row = 0; row < rows; row++)
    if (firstOf[row] === row) strata[target.kind === "regression" ? 0 : (y[row] as number)]?.push(row);
  const room = Math.max(CLASS_ROWS_MIN, Math.floor(SAMPLE_ROWS / strata.length));
  // By row, or the classes would be sorted among equal values.
  return strata.flatMap((stratum) => spread(stratum, room)).sort((a, b) => a - b);
}

/** Ranks keep a long tail from deciding the error. Equal values share the lowest. */
function ranksOf(sample: readonly number[], y: Float64Array): readonly number[] {
  const values = Float64Array.from(sample, (row) => y[row] as number);
  const ranks = new Map<number, number>();
  for (const [rank, value] of values.toSorted().entries()) if (!ranks.has(value)) ranks.set(value, rank);
  return Array.from(values, (value) => ranks.get(value) as number);
}

/** The error of predicting each of `answers` from the others, or a single one from `neighbours`, the nearest first. */
type Score = (answers: readonly number[], neighbours: readonly number[]) => number;

const mistakes: Score = (answers, neighbours) => {
  if (answers.length === 1) return Number(answers[0] !== neighbours[0]);
  const counts = new Map<number, number>();
  for (const answer of answers) counts.set(answer, (counts.get(answer) ?? 0) + 1);
  const most = Math.max(...counts.values());
  return most === 1 ? answers.length : answers.length - most;
};

const squaredError: Score = (answers, neighbours) => {
  const others = answers.length === 1 ? neighbours : answers;
  const mean = sum(others) / Math.max(1, others.length);
  const leftOut = answers.length === 1 ? 1 : answers.length / (answers.length - 1);
  return answers.reduce((sum, answer) => sum + (answer - mean) * (answer - mean), 0) * leftOut * leftOut;
};

/** The leave-one-out error of nearest neighbours in this column alone. */
function errorOf(
  { values, kind }: FrameColumn,
  sample: readonly number[],
  answers: readonly number[],
  score: Score,
): number {
  const byValue = new Map<number, number[]>();
  for (const [i, row] of sample.entries()) {
    const value = values[row] as number;
    const equal = byValue.get(value);
    if (equal === undefined) byValue.set(value, [answers[i] as number]);
    else equal.push(answers[i] as number);
  }
  const sorted = Float64Array.from(byValue.keys()).sort();
  return sorted.reduce((sum, value, i) => {
    const [below = Number.NaN, above = Number.NaN] = kind === "number" ? [sorted[i - 1], sorted[i + 1]] : [];
    const near = (above - value < value - below ? [above, below] : [below, above]).filter(Number.isFinite);
    const neighbours = near.map((other) => byValue.get(other)?.[0] as number);
    return sum + score(byValue.get(value) as number[], neighbours);
  }, 0);
}

/** Such as `casual + registered`. */
function findSum(
  columns: readonly FrameColumn[],
  sample: readonly number[],
  y: Float64Array,
  deviation: number,
): string | undefined {
  const holds = (a: FrameColumn, sign: number, b: FrameColumn, c?: FrameColumn): boolean => {
    let checked = 0;
    for (const row of sample) {
      const sum = (a.values[row] as number) + sign * (b.values[row] as number) + (c?.values[row] ?? 0);
      if (Math.abs(sum - (y[row] as number)) > SUM_TOLERANCE * deviation) return false;
      if (!Number.isNaN(sum)) checked++;
    }
    return checked >= Math.max(SUM_ROWS_MIN, sample.length / 2);
  };
  let triple: string | undefined;
  for (const [i, a] of columns.entries())
    for (const [j, b] of columns.entries()) {
      if (i !== j && holds(a, -1, b)) return `${a.name} − ${b.name}`;
      if (j <= i) continue;
      if (holds(a, 1, b)) return `${a.name} + ${b.name}`;
      const c =
        columns.length <= TRIPLE_COLUMNS_MAX && columns.find((one, k) => k > j && holds(a, 1, b, one));
      if (c) triple ??= `${a.name} + ${b.name} + ${c.name}`;
    }
  return triple;
}
