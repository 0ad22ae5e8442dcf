/** One node's histogram, unpacked for the split search, and the subtraction that gives a node's sibling without reading a row. */

import type { Histograms } from "./histograms.ts";

/** Reads the nodes of some histograms in order. */
export interface Cursor {
  readonly histograms: Histograms;
  word: number;
  at: number;
}

export class NodeHistogram {
  readonly mask: Int32Array;
  /** The `count` cells that hold rows, in ascending order, and the gradient and mass of each. */
  readonly cells: Int32Array;
  readonly sums: Float64Array;
  count = 0;

  constructor(words: number) {
    this.mask = new Int32Array(words);
    this.cells = new Int32Array(32 * words);
    this.sums = new Float64Array(64 * words);
  }

  /** Becomes the cursor's next node. */
  read(cursor: Cursor): void {
    const { mask, cells } = this;
    const from = cursor.histograms;
    let count = 0;
    for (let word = 0; word < mask.length; word++) {
      mask[word] = from.mask[cursor.word + word] as number;
      for (let bits = mask[word] as number; bits !== 0; bits &= bits - 1)
        cells[count++] = 32 * word + 31 - Math.clz32(bits & -bits);
    }
    this.sums.set(from.sums.subarray(cursor.at, cursor.at + 2 * count));
    this.count = count;
    cursor.word += mask.length;
    cursor.at += 2 * count;
  }

  /** Takes a child's rows out, which leaves its sibling. */
  subtract(child: NodeHistogram): void {
    const { mask, cells, sums } = this;
    let kept = 0;
    let next = 0;
    for (let i = 0; i < this.count; i++) {
      const cell = cells[i] as number;
      // Multiplying by 0 or 1 avoids a branch that the processor cannot predict.
      const isShared = Number(next < child.count) & Number(child.cells[next] === cell);
      const mass = (sums[2 * i + 1] as number) - isShared * (child.sums[2 * next + 1] as number);
      sums[2 * kept] = (sums[2 * i] as number) - isShared * (child.sums[2 * next] as number);
      sums[2 * kept + 1] = mass;
      cells[kept] = cell;
      next += isShared;
      if (mass > 0) kept++;
      else (mask[cell >> 5] as number) &= ~(1 << cell);
    }
    this.count = kept;
  }
}
