/**
 * Rows with equal inputs stay in one split, since a copy of a training row among the test rows would reward
 * memorising. A row whose copies make up over a tenth of the file goes to training, if its class has others to hold
 * out.
 *
 * Rows that are equal by chance are split like any others, with a note, because new rows will repeat them too. That
 * applies when the inputs have fewer combinations than the file has rows, and either the file uses half of them or a
 * fifth of the repeats have another target. It also applies to ten or more equal rows whose targets differ, and to a
 * file of fewer than ten distinct rows. Real copies in such a file raise the score.
 *
 * @reference parameters Training: splits
 */

import type { Frame, FrameColumn } from "../learning/index.ts";

/** Fewer distinct rows cannot fill three splits. */
const GROUPS_MIN = 10;
/** So many equal rows are a common case and not copies, if their targets differ. */
const COMMON_ROWS_MIN = 10;
/** Repeats are no copies if this share of them has another target than the first of its equals. */
const DISAGREEING_SHARE = 0.2;
/** Rows that repeat by chance use at least this share of the combinations. */
const USED_SHARE = 0.5;
const SAMPLE_ROWS = 5_000;

export interface Repeats {
  /** Rows whose inputs equal those of an earlier row. */
  readonly count: number;
  /** Those of them that are taken for copies. The others are equal by chance. */
  readonly copies: number;
  /** For each row, the first of its copies, or itself. */
  readonly firstOf: Uint32Array;
}

export function findRepeats(frame: Frame): Repeats {
  const { rows, columns, y } = frame;
  const firstOf = firstEqualRows(rows, columns);
  const sizes = new Uint32Array(rows);
  const isMixed = new Uint8Array(rows);
  for (let row = 0; row < rows; row++) {
    const first = firstOf[row] as number;
    sizes[first] = (sizes[first] as number) + 1;
    if (y[row] !== y[first]) isMixed[first] = 1;
  }
  const distinct = firstOf.filter((first, row) => first === row);
  const groups = distinct.length;
  // With inputs such as hour and weekday, new rows repeat old ones too; holding out whole combinations would test something else.
  const isChance = groups < rows && (groups < GROUPS_MIN || areEqualByChance(frame, firstOf, distinct));
  let copies = 0;
  for (let row = 0; row < rows; row++) {
    const first = firstOf[row] as number;
    const size = sizes[first] as number;
    const isCommon = size >= COMMON_ROWS_MIN && isMixed[first] === 1;
    if (isChance || isCommon) firstOf[row] = row;
    else if (first !== row) copies++;
  }
  return { count: rows - groups, copies, firstOf };
}

/** Those of the rows that are a copy or have one. */
export function copiedAmong(rows: Uint32Array, { firstOf }: Repeats): Uint32Array {
  const isCopied = new Uint8Array(firstOf.length);
  for (const row of rows) if (firstOf[row] !== row) isCopied[firstOf[row] as number] = 1;
  return rows.filter((row) => isCopied[firstOf[row] as number] === 1);
}

/** By a hash table with open addressing, which takes 20 bytes a row at most. */
function firstEqualRows(rows: number, columns: readonly FrameColumn[]): Uint32Array {
  const hashes = new Int32Array(rows);
  for (const { values } of columns) {
    const bits = new Int32Array(values.buffer, values.byteOffset, rows);
    for (let row = 0; row < rows; row++) {
      // Engines differ in the bits of NaN, and −0 equals 0.
      const mixed = Math.imul(
        (hashes[row] as number) ^ (values[row] ? (bits[row] as number) : 0),
        0x85ebca6b,
      );
      hashes[row] = Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35) + Number(values[row] === 0);
    }
  }
  const shift = Math.clz32(2 * rows);
  const slots = new Int32Array(1 << (32 - shift)).fill(-1);
  const areEqual = (a: number, b: number): boolean =>
    hashes[a] === hashes[b] &&
    columns.every(({ values }) => values[a] === values[b] || Object.is(values[a], values[b]));
  return new Uint32Array(rows).map((_, row) => {
    let slot = Math.imul(hashes[row] as number, 0x9e3779b1) >>> shift;
    while (slots[slot] !== -1 && !areEqual(slots[slot] as number, row)) slot = (slot + 1) % slots.length;
    if (slots[slot] === -1) slots[slot] = row;
    return slots[slot] as number;
  });
}

/**
 * Whether the inputs have so few combinations that rows would repeat without being copied. Copies also agree in their
 * targets, and leave most combinations unused.
 */
function areEqualByChance({ rows, columns, y }: Frame, firstOf: Uint32Array, distinct: Uint32Array): boolean {
  const all = firstOf.map((_, row) => row);
  if ((rows - 1) * chanceOfEqual(all, columns, false) < 1) return false;
  const disagreeing = firstOf.reduce((sum, first, row) => sum + Number(y[row] !== y[first]), 0);
  if (disagreeing >= DISAGREEING_SHARE * (rows - distinct.length)) return true;
  return distinct.length * chanceOfEqual(distinct, columns, true) >= USED_SHARE;
}

/** That two draws from these rows are equal, if the columns were independent. */
function chanceOfEqual(rows: Uint32Array, columns: readonly FrameColumn[], withReplacement: boolean): number {
  const size = Math.min(rows.length, SAMPLE_ROWS);
  const selfPairs = withReplacement ? size : 0;
  let chance = 1;
  for (const { values } of columns) {
    const counts = new Map<number, number>();
    let pairs = 0;
    for (let i = 0; i < size; i++) {
      const value = values[rows[Math.floor((i * rows.length) / size)] as number] as number;
      const earlier = counts.get(value) ?? 0;
      pairs += earlier;
      counts.set(value, earlier + 1);
    }
    chance *= (2 * pairs + selfPairs) / (size * (size - 1) + selfPairs);
  }
  return chance;
}
