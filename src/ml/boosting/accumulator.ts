/**
 * The inner loop of boosting: adding rows into one node's histogram.
 *
 * `PlainAccumulator` is the reference. A host may swap in a faster one at any time, since sums of whole numbers leave no room to differ.
 */

import type { BinnedFrame } from "./binning.ts";

/** The most rows in one call of `add`. */
export const CHUNK_ROWS = 2_048;

export interface Accumulator {
  /** Input: rows of the frame, and the gradient and mass of each. */
  readonly rows: Int32Array;
  readonly pairs: Float64Array;
  /** Output: one bit for each cell that holds a row, and the gradient and mass of those cells in order. */
  readonly mask: Int32Array;
  readonly sums: Float64Array;
  /** Adds the first `count` rows of the input to the histogram. */
  add(count: number): void;
  /** Moves the histogram to the output, leaves it empty, and returns the number of cells written. */
  drain(): number;
}

/** Undefined if the host cannot make one for this frame. */
export type CreateAccumulator = (binned: BinnedFrame) => Accumulator | undefined;

let create: CreateAccumulator | undefined;
let fast = new WeakMap<BinnedFrame, Accumulator>();
const plain = new WeakMap<BinnedFrame, Accumulator>();

/** From now on large nodes are summed in accumulators of this kind; without one, in plain ones. */
export function accumulateIn(kind?: CreateAccumulator): void {
  create = kind;
  fast = new WeakMap();
}

/** The words of one histogram's mask. */
export function maskWordsOf({ starts }: BinnedFrame): number {
  return ((starts.at(-1) as number) + 31) >> 5;
}

/** The host's accumulator scans every cell when it drains, so the plain one is faster for a node with few rows. */
export function accumulatorFor(binned: BinnedFrame, rows: number): Accumulator {
  const isSmall = rows * binned.features.length < 4 * maskWordsOf(binned);
  const cache = isSmall || create === undefined ? plain : fast;
  const known = cache.get(binned);
  if (known !== undefined) return known;
  const made = (cache === fast ? create?.(binned) : undefined) ?? new PlainAccumulator(binned);
  cache.set(binned, made);
  return made;
}

class PlainAccumulator implements Accumulator {
  readonly rows = new Int32Array(CHUNK_ROWS);
  readonly pairs = new Float64Array(2 * CHUNK_ROWS);
  readonly mask: Int32Array;
  readonly sums: Float64Array;
  readonly #binned: BinnedFrame;
  readonly #touched: Int32Array;
  readonly #cells: Float64Array;

  constructor(binned: BinnedFrame) {
    const words = maskWordsOf(binned);
    this.#binned = binned;
    this.mask = new Int32Array(words);
    this.#touched = new Int32Array(words);
    this.sums = new Float64Array(64 * words);
    this.#cells = new Float64Array(64 * words);
  }

  add(count: number): void {
    const { rows, pairs } = this;
    const { features, starts } = this.#binned;
    const cells = this.#cells;
    const touched = this.#touched;
    for (let feature = 0; feature < features.length; feature++) {
      const bins = features[feature]?.bins as Uint8Array;
      const start = starts[feature] as number;
      for (let i = 0; i < count; i++) {
        const cell = start + (bins[rows[i] as number] as number);
        (cells[2 * cell] as number) += pairs[2 * i] as number;
        (cells[2 * cell + 1] as number) += pairs[2 * i + 1] as number;
        (touched[cell >> 5] as number) |= 1 << cell;
      }
    }
  }

  drain(): number {
    const { mask, sums } = this;
    const cells = this.#cells;
    const touched = this.#touched;
    let count = 0;
    for (let word = 0; word < mask.length; word++) {
      mask[word] = touched[word] as number;
      for (let bits = touched[word] as number; bits !== 0; bits &= bits - 1, count++) {
        const at = 2 * (32 * word + 31 - Math.clz32(bits & -bits));
        sums[2 * count] = cells[at] as number;
        sums[2 * count + 1] = cells[at + 1] as number;
        cells[at] = 0;
        cells[at + 1] = 0;
      }
      touched[word] = 0;
    }
    return count;
  }
}
