/**
 * The rows are split into training, validation and test rows. A random split is stratified by class or by the target's
 * deciles, and depends on `splitSeed`, not on the run's seed. Validation and test each get 20% of fewer than 1,000
 * rows and 15% of more, falling to 5% from 200,000 rows. A class with three distinct rows is in every split.
 *
 * In a split by time, the validation rows come just before the test rows. Equal times stay together, and rows without
 * a time train. In a split by group, the group's column is left out of the inputs unless `--types` names it.
 *
 * @reference parameters Training: splits
 */

import { createPrng } from "#beam/base/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";
import type { Fold, Frame, FrameTask } from "../learning/index.ts";

const [TRAIN, VALIDATION, TEST] = [0, 1, 2];
const SMALL_ROWS = 1_000;
/** More rows would hardly narrow a score's interval. */
const HELD_OUT_ROWS = 10_000;
/** A row with this share of the file as copies would decide a score alone, so it is held out only if no other can be. */
const DOMINANT_SHARE = 0.1;
/** A numeric target is stratified by its quantiles. */
const QUANTILES_MAX = 10;
const QUANTILE_ROWS_MIN = 10;
const FOLDS = 5;

type Parts = Pick<FrameTask, "train" | "validation" | "test">;

/** Of the validation rows, and again of the test rows. */
function heldOutShare(rows: number): number {
  return rows < SMALL_ROWS ? 0.2 : Math.min(0.15, Math.max(0.05, HELD_OUT_ROWS / rows));
}

/**
 * Seeded. Rows with the same `firstOf`, which are copies or one group, stay together, and are stratified by the first of them.
 * A class of three distinct rows is then in every split, and one of two in training and test.
 */
export function splitFrame(frame: Frame, firstOf: Uint32Array, seed: number, isStratified = true): Parts {
  const sizes = new Uint32Array(frame.rows);
  for (const first of firstOf) sizes[first] = (sizes[first] as number) + 1;
  const all = new Uint32Array(frame.rows).map((_, row) => row);
  const splitOf = new Uint8Array(frame.rows);
  const source = createPrng("frame split", seed);
  const share = heldOutShare(frame.rows);
  const distinct = all.filter((row) => firstOf[row] === row);
  const isDominant = (row: number): boolean =>
    (sizes[row] as number) > Math.max(1, DOMINANT_SHARE * frame.rows);
  for (const stratum of isStratified ? strataOf(frame, distinct) : [[...distinct]]) {
    const drawn = shuffledIndices(stratum.length, source).map((i) => stratum[i] as number);
    const usual = drawn.filter((row) => !isDominant(row));
    const shuffled = [...usual, ...drawn.filter(isDominant)];
    const wanted = Math.max(
      1,
      Math.round(share * usual.reduce((sum, row) => sum + (sizes[row] as number), 0)),
    );
    let next = 0;
    for (const split of [TEST, VALIDATION]) {
      const end = shuffled.length - (split === TEST && shuffled.length > 2 ? 2 : 1);
      for (let taken = 0; taken < wanted && next < end; next++) {
        const row = shuffled[next] as number;
        splitOf[row] = split;
        taken += sizes[row] as number;
      }
    }
  }
  const rowsOf = (split: number): Uint32Array =>
    all.filter((row) => splitOf[firstOf[row] as number] === split);
  return { train: rowsOf(TRAIN), validation: rowsOf(VALIDATION), test: rowsOf(TEST) };
}

/** The latest rows test, and those before them validate. Equal times stay together, and rows without one train. */
export function splitByTime(times: Float64Array): Parts | undefined {
  const all = new Uint32Array(times.length).map((_, row) => row);
  const { sorted, cuts } = cutsOf(times, all);
  if (cuts.length < 2) return undefined;
  const size = heldOutShare(times.length) * sorted.length;
  const testCut = nearest(cuts.slice(1), sorted.length - size);
  const validationCut = nearest(cuts.slice(0, cuts.indexOf(testCut)), testCut - size);
  const [validationFrom, testFrom] = [sorted[validationCut] as number, sorted[testCut] as number];
  const isFrom = (row: number, time: number): boolean => (times[row] as number) >= time;
  return {
    train: all.filter((row) => !isFrom(row, validationFrom)),
    validation: all.filter((row) => isFrom(row, validationFrom) && !isFrom(row, testFrom)),
    test: all.filter((row) => isFrom(row, testFrom)),
  };
}

/** One fold, which holds out as many of the latest rows as a test has. */
export function laterFoldOf(times: Float64Array): readonly Fold[] {
  const all = new Uint32Array(times.length).map((_, row) => row);
  return foldsFrom(times, all, [1 - heldOutShare(times.length)]);
}

/** Each fold learns from the rows before its own. */
export function forwardFoldsOf(times: Float64Array, rows: Uint32Array): readonly Fold[] {
  return foldsFrom(times, rows, [0.4, 0.55, 0.7, 0.85]);
}

/** `starts` are shares of the rows in the order of time. A fold ends where the next begins. */
function foldsFrom(times: Float64Array, rows: Uint32Array, starts: readonly number[]): readonly Fold[] {
  const { sorted, cuts } = cutsOf(times, rows);
  if (cuts.length === 0) return [];
  const edges = [...new Set(starts.map((share) => sorted[nearest(cuts, share * sorted.length)] as number))];
  return edges.map((from, at) => {
    const to = edges[at + 1] ?? Number.POSITIVE_INFINITY;
    return {
      train: rows.filter((row) => !((times[row] as number) >= from)),
      heldOut: rows.filter((row) => (times[row] as number) >= from && (times[row] as number) < to),
    };
  });
}

/** The known times in ascending order, and the positions at which a new one begins. */
function cutsOf(
  times: Float64Array,
  rows: Uint32Array,
): { readonly sorted: Float64Array; readonly cuts: number[] } {
  const sorted = Float64Array.from(rows, (row) => times[row] as number)
    .filter((time) => !Number.isNaN(time))
    .sort();
  return { sorted, cuts: [...sorted.keys()].filter((at) => at > 0 && sorted[at] !== sorted[at - 1]) };
}

function nearest(cuts: readonly number[], wanted: number): number {
  return cuts.reduce((best, cut) => (Math.abs(cut - wanted) < Math.abs(best - wanted) ? cut : best));
}

/** Seeded and stratified. Rows with the same `firstOf` are in one fold. */
export function foldsOf(
  frame: Frame,
  rows: Uint32Array,
  firstOf: Uint32Array,
  seed: number,
): readonly Fold[] {
  const source = createPrng("frame folds", seed);
  const firsts = Uint32Array.from(new Set(rows.map((row) => firstOf[row] as number)));
  const foldOf = new Uint8Array(frame.rows);
  let next = 0;
  for (const stratum of strataOf(frame, firsts))
    for (const at of shuffledIndices(stratum.length, source)) foldOf[stratum[at] as number] = next++ % FOLDS;
  return Array.from({ length: FOLDS }, (_, fold) => ({
    train: rows.filter((row) => foldOf[firstOf[row] as number] !== fold),
    heldOut: rows.filter((row) => foldOf[firstOf[row] as number] === fold),
  })).filter(({ train, heldOut }) => train.length > 0 && heldOut.length > 0);
}

function strataOf({ target, y }: Frame, rows: Uint32Array): readonly (readonly number[])[] {
  if (target.kind === "classification")
    return groupBy(rows, target.classes.length, (row) => y[row] as number);
  const count = Math.max(1, Math.min(QUANTILES_MAX, Math.floor(rows.length / QUANTILE_ROWS_MIN)));
  const sorted = Float64Array.from(rows, (row) => y[row] as number).sort();
  const edges = Array.from(
    { length: count },
    (_, i) => sorted[Math.floor((i * rows.length) / count)] as number,
  );
  return groupBy(rows, count, (row) => edges.findLastIndex((edge) => edge <= (y[row] as number)));
}

export function groupBy(
  rows: Uint32Array,
  count: number,
  indexOf: (row: number) => number,
): readonly number[][] {
  const groups = Array.from({ length: count }, (): number[] => []);
  for (const row of rows) groups[indexOf(row)]?.push(row);
  return groups;
}
