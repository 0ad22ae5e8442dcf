/** The histograms of a list of nodes, as a message: only cells that hold a row are stored. They add exactly, in any order. */

import { assert } from "#beam/base/index.ts";

export type Histograms = {
  /** Node after node, one bit for each cell. */
  readonly mask: Int32Array;
  /** Gradient and mass of each cell whose bit is set. */
  readonly sums: Float64Array;
  /** When the nodes are roots, the sum of each tree's squared gradients. Otherwise empty. */
  readonly squares: readonly number[];
};

/** Sums are collected here and then copied out at their exact length. Only one writer is open at a time. */
let buffer = new Float64Array(1 << 12);

export class HistogramWriter {
  readonly #mask: Int32Array;
  readonly #words: number;
  #nodes = 0;
  #length = 0;

  /** For at most so many nodes, of so many mask words each. */
  constructor(nodes: number, words: number) {
    this.#mask = new Int32Array(nodes * words);
    this.#words = words;
  }

  /** Adds the next node from its mask and its first `count` pairs of sums. */
  append(mask: Int32Array, sums: Float64Array, count: number): void {
    this.#mask.set(mask, this.#nodes++ * this.#words);
    const length = this.#length + 2 * count;
    if (length > buffer.length) {
      const larger = new Float64Array(2 * length);
      larger.set(buffer.subarray(0, this.#length));
      buffer = larger;
    }
    buffer.set(sums.subarray(0, 2 * count), this.#length);
    this.#length = length;
  }

  /** Adds a node without rows. */
  skip(): void {
    this.#nodes++;
  }

  finish(squares: readonly number[]): Histograms {
    const mask = this.#mask.slice(0, this.#nodes * this.#words);
    return { mask, sums: buffer.slice(0, this.#length), squares };
  }
}

/** The histograms of all the parts' rows together. The parts are for the same nodes. */
export function addHistograms(parts: readonly Histograms[]): Histograms {
  const [first] = parts;
  assert(first !== undefined, "there are histograms to add");
  if (parts.length === 1) return first;
  const mask = new Int32Array(first.mask.length);
  for (const part of parts) {
    assert(part.mask.length === mask.length, "histograms that are added are for the same nodes");
    for (let word = 0; word < mask.length; word++) (mask[word] as number) |= part.mask[word] as number;
  }
  let count = 0;
  for (let word = 0; word < mask.length; word++) count += bitCount(mask[word] as number);
  const sums = new Float64Array(2 * count);
  for (const part of parts) addInto(mask, sums, part);
  const squares = first.squares.map((_, tree) =>
    parts.reduce((sum, part) => sum + (part.squares[tree] as number), 0),
  );
  return { mask, sums, squares };
}

/** `mask` has every bit of the part's. */
function addInto(mask: Int32Array, sums: Float64Array, { mask: own, sums: added }: Histograms): void {
  let from = 0;
  let to = 0;
  for (let word = 0; word < mask.length; word++) {
    const all = mask[word] as number;
    const end = to + 2 * bitCount(all);
    // A cell's place is the number of bits below its own, which in a full word needs no counting.
    for (let bits = own[word] as number; bits !== 0; bits &= bits - 1, from += 2) {
      const lowest = bits & -bits;
      const at = to + 2 * (all === -1 ? 31 - Math.clz32(lowest) : bitCount(all & ((lowest - 1) | 0)));
      (sums[at] as number) += added[from] as number;
      (sums[at + 1] as number) += added[from + 1] as number;
    }
    to = end;
  }
}

function bitCount(word: number): number {
  const pairs = (word - ((word >>> 1) & 0x55555555)) | 0;
  const nibbles = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
