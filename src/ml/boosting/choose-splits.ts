/** The coordinator's step: from the histograms of all rows, split one level of the growing trees. */

import { assert, createPrng } from "#beam/base/index.ts";
import { maskWordsOf } from "./accumulator.ts";
import type { BinnedFrame } from "./binning.ts";
import { rowsIn } from "./fixed-point.ts";
import { squareUnitsOf } from "./gradients.ts";
import { batchSizeOf, type Growth, rootsFrom } from "./growth.ts";
import { type Histograms, HistogramWriter } from "./histograms.ts";
import { LEAF, type Tree } from "./model.ts";
import { type Cursor, NodeHistogram } from "./node-histogram.ts";
import { massOf, type Split, SplitSearch, type Sums, totalOf } from "./split-search.ts";
import type { Training } from "./training.ts";

/** The largest Newton step in log-odds. A leaf of confidently wrong rows would otherwise ask for an enormous one. */
const STEP_MAX = 10;

export type Level = {
  readonly growth: Growth;
  /** The histograms of the open nodes' parents. Only the coordinator needs them, for its next `chooseSplits`. */
  readonly parents: Histograms | null;
};

type DraftTree = { -readonly [Field in keyof Tree]: Tree[Field][number][] };

const scratch = new WeakMap<BinnedFrame, readonly [NodeHistogram, NodeHistogram]>();

/** `histograms` are the sum over all shards for `growth`; `parents` come from the call that returned it, and are null after `beginRound`. */
export function chooseSplits(
  training: Training,
  growth: Growth,
  histograms: Histograms,
  parents: Histograms | null,
): Level {
  const { open, depth } = growth;
  const words = maskWordsOf(training.binned);
  assert(2 * histograms.mask.length === open.length * words, "the histograms are those of the open nodes");
  assert(depth === 0 || parents?.mask.length === histograms.mask.length, "each open node has its parent");
  const [own, sibling] = scratch.get(training.binned) ?? [new NodeHistogram(words), new NodeHistogram(words)];
  scratch.set(training.binned, [own, sibling]);
  const level = new LevelBuilder(training, growth);
  const ofOpen: Cursor = { histograms, word: 0, at: 0 };
  const ofParents: Cursor = { histograms: parents ?? histograms, word: 0, at: 0 };
  for (let at = 0; at < open.length; at += 2) {
    const tree = open[at] as number;
    const node = open[at + 1] as number;
    own.read(ofOpen);
    if (depth === 0) {
      level.splitRoot(tree, own, histograms.squares[at / 2] as number);
      continue;
    }
    sibling.read(ofParents);
    sibling.subtract(own);
    // Left children have odd numbers.
    const isLeft = node % 2 === 1;
    level.split(tree, isLeft ? node : node - 1, isLeft ? own : sibling);
    level.split(tree, isLeft ? node + 1 : node, isLeft ? sibling : own);
  }
  return level.finish();
}

class LevelBuilder {
  readonly #training: Training;
  readonly #growth: Growth;
  readonly #drafts = new Map<number, DraftTree>();
  readonly #noise: number[];
  readonly #open: number[] = [];
  readonly #parents: HistogramWriter;
  readonly #sampled: Uint8Array;

  constructor(training: Training, growth: Growth) {
    this.#training = training;
    this.#growth = growth;
    this.#noise = [...growth.noise];
    this.#parents = new HistogramWriter(growth.open.length, maskWordsOf(training.binned));
    this.#sampled = new Uint8Array(training.binned.features.length).fill(1);
  }

  splitRoot(tree: number, histogram: NodeHistogram, squares: number): void {
    const training = this.#training;
    const total = totalOf(training.binned, histogram);
    const { gradientUnits } = training;
    if (total.mass > 0)
      this.#noise[tree] = ((squares / squareUnitsOf(training)) * gradientUnits * gradientUnits) / total.mass;
    setLeaf(training, this.#draftOf(tree), 0, total);
    this.split(tree, 0, histogram);
  }

  split(tree: number, node: number, histogram: NodeHistogram): void {
    const training = this.#training;
    const { depth, minLeafRows } = training.hyperparameters;
    const total = totalOf(training.binned, histogram);
    if (rowsIn(total.mass, training.rowLimit) < 2 * minLeafRows) return;
    const search = new SplitSearch(training, histogram, total, this.#noise[tree] as number);
    this.#sampleColumns(tree, node);
    // The other columns are tried when the sample has no split, so that constant columns cannot end a branch.
    const split = search.among(this.#sampled, 1) ?? search.among(this.#sampled, 0);
    if (split === undefined) return;
    const draft = this.#draftOf(tree);
    const left = setSplit(training, draft, node, split);
    setLeaf(training, draft, left, split.left);
    setLeaf(training, draft, left + 1, {
      gradient: total.gradient - split.left.gradient,
      mass: total.mass - split.left.mass,
    });
    const leftRows = draft.rows[left] as number;
    const rightRows = draft.rows[left + 1] as number;
    if (this.#growth.depth + 1 === depth || Math.max(leftRows, rightRows) < 2 * minLeafRows) return;
    this.#open.push(tree, leftRows <= rightRows ? left : left + 1);
    this.#parents.append(histogram.mask, histogram.sums, histogram.count);
  }

  finish(): Level {
    const { round, depth, open } = this.#growth;
    const trees = this.#growth.trees.map((tree, at) => this.#drafts.get(at) ?? tree);
    const noise = this.#noise;
    if (this.#open.length > 0)
      return {
        growth: { round, depth: depth + 1, trees, open: this.#open, noise },
        parents: this.#parents.finish([]),
      };
    const size = batchSizeOf(this.#training);
    const nextBatch = (Math.floor((open[0] as number) / size) + 1) * size;
    return {
      growth: { round, depth: 0, trees, open: rootsFrom(this.#training, nextBatch), noise },
      parents: null,
    };
  }

  /** Selection sampling, from a stream that is named after the node. */
  #sampleColumns(tree: number, node: number): void {
    const { columnShare, seed } = this.#training.hyperparameters;
    if (columnShare === 1) return;
    const sampled = this.#sampled;
    const random = createPrng(seed, this.#growth.round, tree, node);
    let wanted = Math.ceil(columnShare * sampled.length);
    for (let column = 0; column < sampled.length; column++) {
      sampled[column] = Number(random.nextUnit() * (sampled.length - column) < wanted);
      wanted -= sampled[column] as number;
    }
  }

  #draftOf(at: number): DraftTree {
    const known = this.#drafts.get(at);
    if (known !== undefined) return known;
    const tree = this.#growth.trees[at] as Tree;
    const draft = {
      column: tree.column.slice(),
      left: tree.left.slice(),
      threshold: tree.threshold.slice(),
      missingLeft: tree.missingLeft.slice(),
      categories: tree.categories.slice(),
      value: tree.value.slice(),
      gain: tree.gain.slice(),
      rows: tree.rows.slice(),
    };
    this.#drafts.set(at, draft);
    return draft;
  }
}

/** Turns a leaf into a split, and returns the place of its left child. */
function setSplit(training: Training, tree: DraftTree, node: number, split: Split): number {
  const left = tree.column.length;
  tree.column[node] = split.column;
  tree.left[node] = left;
  tree.threshold[node] = split.threshold;
  tree.missingLeft[node] = Number(split.isMissingLeft);
  tree.categories[node] = split.categories;
  tree.value[node] = 0;
  tree.gain[node] = (split.gain * massOf(training, 1)) / training.gradientUnits / training.gradientUnits;
  return left;
}

function setLeaf(training: Training, tree: DraftTree, node: number, { gradient, mass }: Sums): void {
  const { hyperparameters, gradientUnits, gradientLimit, rowLimit } = training;
  const rows = rowsIn(mass, rowLimit);
  const hessian = (mass - rows) / massOf(training, 1) + hyperparameters.l2;
  // The step is in multiples of the gradient limit, so a regression's never reaches the cap.
  const step = hessian > 0 ? Math.max(-STEP_MAX, Math.min(STEP_MAX, -gradient / gradientUnits / hessian)) : 0;
  tree.column[node] = LEAF;
  tree.left[node] = 0;
  tree.threshold[node] = 0;
  tree.missingLeft[node] = 0;
  tree.categories[node] = null;
  tree.value[node] = hyperparameters.learningRate * step * gradientLimit + 0;
  tree.gain[node] = 0;
  tree.rows[node] = rows;
}
