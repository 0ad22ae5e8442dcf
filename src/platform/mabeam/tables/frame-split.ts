/** A seeded, stratified split of a frame into training, validation and test rows. Copies of a row stay together. */

import { createPrng } from "../../../engine/base/index.ts";
import { shuffledIndices } from "../../../engine/numeric/index.ts";
import type { Frame, FrameTask } from "../learning/index.ts";

const [TRAIN, VALIDATION, TEST] = [0, 1, 2];
const SMALL_ROWS = 1_000;
/** More rows would hardly narrow a score's interval. */
const HELD_OUT_ROWS = 10_000;
/** A row with this share of the file as copies would decide a score alone, so it is held out only if no other can be. */
const DOMINANT_SHARE = 0.1;
/** A numeric target is stratified by its quantiles. */
const QUANTILES_MAX = 10;
const QUANTILE_ROWS_MIN = 10;

/** Of the validation rows, and again of the test rows. */
function heldOutShare(rows: number): number {
  return rows < SMALL_ROWS ? 0.2 : Math.min(0.15, Math.max(0.05, HELD_OUT_ROWS / rows));
}

/** A class of three distinct rows is in every split, and one of two in training and test. */
export function splitFrame(
  frame: Frame,
  firstOf: Uint32Array,
  seed: number,
): Pick<FrameTask, "train" | "validation" | "test"> {
  const sizes = new Uint32Array(frame.rows);
  for (const first of firstOf) sizes[first] = (sizes[first] as number) + 1;
  const all = new Uint32Array(frame.rows).map((_, row) => row);
  const splitOf = new Uint8Array(frame.rows);
  const source = createPrng("frame split", seed);
  const share = heldOutShare(frame.rows);
  const distinct = all.filter((row) => firstOf[row] === row);
  const isDominant = (row: number): boolean =>
    (sizes[row] as number) > Math.max(1, DOMINANT_SHARE * frame.rows);
  for (const stratum of strataOf(frame, distinct)) {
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
