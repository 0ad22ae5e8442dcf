/**
 * **The network's validation rows** are a seeded, stratified quarter of the rows with basic preprocessing. With
 * extended preprocessing they come from [the three-way split](docs/reference/parameters.md#training-splits), and the
 * network never sees the test rows.
 *
 * @format Preprocessing
 */

import { createPrng } from "../../../engine/base/index.ts";
import { shuffledIndices } from "../../../engine/numeric/index.ts";

const VALIDATION_SHARE = 0.25;
/**
 * The network's validation rows, up to rounding in each stratum. This bounds the cost of a validation.
 * @limit Tables
 */
export const VALIDATION_ROWS_MAX = 1_000;

export interface Split {
  readonly train: Uint32Array;
  readonly validation: Uint32Array;
}

/** `strata` holds the rows of each class. A class with two or more rows is in both parts. */
export function splitRows(strata: readonly (readonly number[])[], seed: number): Split {
  const total = strata.reduce((sum, { length }) => sum + length, 0);
  const share = Math.min(VALIDATION_SHARE, VALIDATION_ROWS_MAX / total);
  const source = createPrng("table split", seed);
  const parts = strata.map((rows) => {
    const shuffled = shuffledIndices(rows.length, source).map((i) => rows[i] as number);
    const heldOut = rows.length < 2 ? 0 : Math.max(1, Math.round(share * rows.length));
    return { validation: shuffled.subarray(0, heldOut), train: shuffled.subarray(heldOut) };
  });
  return {
    train: interleave(parts.map(({ train }) => train)),
    validation: interleave(parts.map(({ validation }) => validation)),
  };
}

/** Spreads each list evenly over the result, so that any range of it, such as a shard, has the same mix of classes. */
export function interleave(lists: readonly ArrayLike<number>[]): Uint32Array {
  const placed = lists.flatMap((rows) =>
    Array.from(rows, (row, i) => ({ row, at: (i + 0.5) / rows.length })),
  );
  return Uint32Array.from(
    placed.sort((a, b) => a.at - b.at),
    ({ row }) => row,
  );
}
