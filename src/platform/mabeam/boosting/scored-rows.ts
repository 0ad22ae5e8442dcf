/** Some rows with their scores under a list of trees: a cache that catches up when the list grows, and starts again when it differs. */

import { isSameTree, LEAF, type Tree } from "./model.ts";
import { Partition } from "./partition.ts";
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
