/** The trees of one round while they grow, level by level. This is the request that a coordinator sends to the shards. */

import { LEAF, type Tree } from "./model.ts";
import type { Training } from "./training.ts";

/** Trees of one round grow together, which saves messages, until their histograms or their rows would pass these numbers. */
const CELLS_MAX = 4_000_000;
const ROWS_MAX = 4_000_000;

export type Growth = {
  /** How many rounds came before. */
  readonly round: number;
  /** The depth of the open nodes. */
  readonly depth: number;
  /** One for each score. They are valid trees at every step, and the round's result once no node is open. */
  readonly trees: readonly Tree[];
  /** The nodes whose histograms are needed next, as pairs of a tree and a node: roots, or the smaller of two siblings. */
  readonly open: readonly number[];
  /** For each tree, the mean gain of a random split, known once its root is. */
  readonly noise: readonly number[];
};

const ROOT_ONLY: Tree = {
  column: [LEAF],
  left: [0],
  threshold: [0],
  missingLeft: [0],
  categories: [null],
  value: [0],
  gain: [0],
  rows: [0],
};

/** The start of the round that follows these committed trees. */
export function beginRound(training: Training, committed: readonly Tree[]): Growth {
  const { base } = training;
  return {
    round: committed.length / base.length,
    depth: 0,
    trees: base.map(() => ROOT_ONLY),
    open: rootsFrom(training, 0),
    noise: base.map(() => 0),
  };
}

/** Whether `growth.trees` are finished and can be committed. */
export function isGrown({ open }: Growth): boolean {
  return open.length === 0;
}

/** How many trees of a round grow together. It changes the number of steps, never the trees. */
export function batchSizeOf({ base, binned, hyperparameters, rowLimit }: Training): number {
  const dense = (binned.starts.at(-1) as number) * (1 << (hyperparameters.depth - 1));
  const cells = Math.min(dense, rowLimit * binned.features.length);
  return Math.max(1, Math.min(base.length, Math.floor(Math.min(CELLS_MAX / cells, ROWS_MAX / rowLimit))));
}

/** The roots of the batch that begins with this tree, as `Growth.open` lists them. */
export function rootsFrom(training: Training, first: number): number[] {
  const end = Math.min(training.base.length, first + batchSizeOf(training));
  const open: number[] = [];
  for (let tree = first; tree < end; tree++) open.push(tree, 0);
  return open;
}
