/** Sorts a shard's rows into the nodes of one tree, and keeps the work done so far while that tree grows. */

import { type BinnedFrame, type Feature, MISSING_BIN } from "./binning.ts";
import { isSameSplit, LEAF, type Tree } from "./model.ts";

/** For the split at hand, 1 for each bin that goes left. */
const goesLeft = new Uint8Array(256);
/** The rows that go right wait here. It is written before it is read, so all partitions share it. */
let spill = new Int32Array(0);

export class Partition {
  /** Positions in the shard's rows. Each node has a range of them, in ascending order. */
  readonly order: Int32Array;
  readonly starts: number[] = [];
  readonly ends: number[] = [];
  readonly #binned: BinnedFrame;
  readonly #rows: Uint32Array;
  #tree: Tree | undefined;

  constructor(binned: BinnedFrame, rows: Uint32Array) {
    this.#binned = binned;
    this.#rows = rows;
    this.order = new Int32Array(rows.length);
  }

  /** Afterwards the ranges are those of this tree's nodes. Only the new splits are made if it extends the previous tree. */
  follow(tree: Tree): void {
    const known = this.#tree;
    if (known === tree) return;
    const isExtension =
      known?.column.every((column, node) => column === LEAF || isSameSplit(known, tree, node)) ?? false;
    if (!isExtension) this.#reset();
    tree.column.forEach((column, node) => {
      const isMade = isExtension && (known?.column[node] ?? LEAF) !== LEAF;
      if (column !== LEAF && !isMade) this.#split(tree, node);
    });
    this.#tree = tree;
  }

  #reset(): void {
    const { order } = this;
    for (let i = 0; i < order.length; i++) order[i] = i;
    this.starts[0] = 0;
    this.ends[0] = order.length;
  }

  #split(tree: Tree, node: number): void {
    const start = this.starts[node] as number;
    const end = this.ends[node] as number;
    const middle = start === end ? start : this.#divide(start, end, markLeft(this.#binned, tree, node));
    const left = tree.left[node] as number;
    this.starts[left] = start;
    this.ends[left] = middle;
    this.starts[left + 1] = middle;
    this.ends[left + 1] = end;
  }

  /** A stable partition without a branch on the data. Returns where the right side begins. */
  #divide(start: number, end: number, bins: Uint8Array): number {
    const { order } = this;
    const rows = this.#rows;
    if (spill.length < end - start) spill = new Int32Array(order.length);
    const waiting = spill;
    let left = start;
    let right = 0;
    for (let at = start; at < end; at++) {
      const position = order[at] as number;
      const isLeft = goesLeft[bins[rows[position] as number] as number] as number;
      order[left] = position;
      waiting[right] = position;
      left += isLeft;
      right += 1 - isLeft;
    }
    for (let at = 0; at < right; at++) order[left + at] = waiting[at] as number;
    return left;
  }
}

/** Fills `goesLeft`, and returns the bins of the feature that the node tests. */
function markLeft({ features }: BinnedFrame, tree: Tree, node: number): Uint8Array {
  const categories = tree.categories[node];
  const { labels, bins } = features[tree.column[node] as number] as Feature;
  goesLeft.fill(0);
  goesLeft[MISSING_BIN] = tree.missingLeft[node] as number;
  if (categories) {
    for (let at = 0, next = 0; at < labels.length && next < categories.length; at++) {
      if (labels[at] !== categories[next]) continue;
      goesLeft[at + 1] = 1;
      next++;
    }
  } else goesLeft.fill(1, 1, labels.indexOf(tree.threshold[node] as number) + 2);
  return bins;
}
