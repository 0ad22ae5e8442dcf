/** Some rows with their scores under a list of trees: a cache that catches up when the list grows, and starts again when it differs. */

import { type BinnedFrame, type Feature, MISSING_BIN } from "./binning.ts";
import { isSameSplit, isSameTree, LEAF, type Tree } from "./model.ts";
import type { Training } from "./training.ts";

export class ScoredRows {
  readonly rows: Uint32Array;
  /** The class of each row, or its target less the starting score, which keeps the digits of targets far from 0. */
  readonly targets: Float64Array;
  /** For each tree of a round, the score of each row. */
  readonly scores: readonly Float64Array[];
  readonly #training: Training;
  readonly #applied: Tree[] = [];
  readonly #partitions: Partition[] = [];
  readonly #partitionCount: number;

  /** So many trees of a round keep a partition of their own. */
  constructor(training: Training, rows: Uint32Array, partitionCount: number) {
    const { y, base, objective } = training;
    const offset = objective === "regression" ? (base[0] as number) : 0;
    this.rows = rows;
    this.targets = new Float64Array(rows.length);
    for (let i = 0; i < rows.length; i++) this.targets[i] = (y[rows[i] as number] as number) - offset;
    this.scores = base.map(() => new Float64Array(rows.length));
    this.#training = training;
    this.#partitionCount = partitionCount;
    this.#reset();
  }

  /** The rows sorted into the nodes of a tree for this score. */
  partition(output: number, tree: Tree): Partition {
    const slot = output % this.#partitionCount;
    const partition = this.#partitions[slot] ?? new Partition(this.#training.binned, this.rows);
    this.#partitions[slot] = partition;
    partition.follow(tree);
    return partition;
  }

  /** Makes the scores those of exactly these trees, and says whether they changed. */
  follow(trees: readonly Tree[]): boolean {
    const applied = this.#applied;
    let same = 0;
    for (; same < applied.length && same < trees.length; same++) {
      const tree = trees[same] as Tree;
      if (!isSameTree(applied[same] as Tree, tree)) break;
      applied[same] = tree;
    }
    if (same === applied.length && same === trees.length) return false;
    if (same < applied.length) this.#reset();
    while (applied.length < trees.length) this.#apply(trees[applied.length] as Tree);
    return true;
  }

  #reset(): void {
    const { base, objective } = this.#training;
    this.#applied.length = 0;
    this.scores.forEach((scores, k) => {
      scores.fill(objective === "regression" ? 0 : (base[k] as number));
    });
  }

  #apply(tree: Tree): void {
    const output = this.#applied.length % this.scores.length;
    const scores = this.scores[output] as Float64Array;
    const { order, starts, ends } = this.partition(output, tree);
    for (let node = 0; node < tree.column.length; node++) {
      if (tree.column[node] !== LEAF) continue;
      const value = tree.value[node] as number;
      for (let at = starts[node] as number, end = ends[node] as number; at < end; at++)
        (scores[order[at] as number] as number) += value;
    }
    this.#applied.push(tree);
  }
}

// Sorts a shard's rows into the nodes of one tree, and keeps the work done so far while that tree grows.

/** For the split at hand, 1 for each bin that goes left. */
const goesLeft = new Uint8Array(256);
/** The rows that go right wait here. It is written before it is read, so all partitions share it. */
let spill = new Int32Array(0);

class Partition {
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
