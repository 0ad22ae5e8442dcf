/** The tree that the page shows, and the histograms from which its newest level was chosen. */

import { type Histograms, LEAF, maskWordsOf, type Training, type Tree } from "#ml/boosting/index.ts";
import type { Frame } from "#ml/learning/index.ts";
import type { CoordinatorState } from "../model/drive.ts";
import type { TrainingData } from "../model/training-data.ts";
import type { BoostingReading } from "../readings.ts";

export interface SplitRule {
  readonly column: string;
  readonly threshold: number;
  /** In a split on categories: the first of those that go left, and their number. */
  readonly categories: { readonly first: readonly string[]; readonly count: number } | null;
}

export interface ShownTree extends Pick<Tree, "left" | "value" | "rows"> {
  /** Which of a round's trees it is. */
  readonly output: number;
  /** Null in a leaf. */
  readonly rules: readonly (SplitRule | null)[];
  /** Leaves whose histograms are being collected. */
  readonly open: readonly number[];
  /** The node that `histograms` belong to. */
  readonly focus: number;
  readonly histograms: (LevelHistograms & { readonly column: string }) | null;
}

const CATEGORIES_SHOWN = 3;

function rulesOf(tree: Tree, { columns }: Frame): ShownTree["rules"] {
  return tree.column.map((index, node) => {
    const column = columns[index];
    if (column === undefined) return null;
    const set = tree.categories[node];
    const first = set?.slice(0, CATEGORIES_SHOWN).map((category) => column.categories?.[category] ?? "other");
    const categories = set && first ? { first, count: set.length } : null;
    return { column: column.name, threshold: tree.threshold[node] as number, categories };
  });
}

/** The nodes of one tree in a list of pairs of a tree and a node. */
function nodesOf(open: readonly number[], output: number): readonly { slot: number; node: number }[] {
  return open.flatMap((tree, at) =>
    at % 2 === 0 && tree === output ? { slot: at / 2, node: open[at + 1] as number } : [],
  );
}

/** Only the smaller of two siblings is asked for, but both are open. Left children have odd numbers. */
function withSibling({ node }: { readonly node: number }): readonly number[] {
  return node === 0 ? [0] : [node, node % 2 === 1 ? node + 1 : node - 1];
}

/**
 * The level that was chosen last. Until a round's first is, the root's histograms are shown as they arrive, for the column
 * on which the round before began.
 */
export function shownTree(
  data: TrainingData,
  { growing, newestTrees, shards }: BoostingReading,
  coordinator: CoordinatorState | undefined,
  wanted: number,
): ShownTree | null {
  const { frame } = data.task;
  const level = growing && (coordinator?.closed ?? coordinator?.open);
  const job = level?.job.kind === "histograms" ? level.job : undefined;
  const asked = job?.growth.open ?? [];
  const trees = growing?.trees ?? newestTrees;
  const output =
    nodesOf(asked, wanted).length > 0 ? wanted : (asked[0] ?? Math.min(wanted, trees.length - 1));
  const tree = trees[output];
  if (tree === undefined) return null;
  const next = coordinator?.open?.job;
  const open = next?.kind === "histograms" ? nodesOf(next.growth.open, output).flatMap(withSibling) : [];
  const shape = {
    output,
    left: tree.left,
    value: tree.value,
    rows: tree.rows,
    rules: rulesOf(tree, frame),
    open,
  };
  const gainOf = ({ node }: { readonly node: number }): number => tree.gain[node] as number;
  const [best] = [...nodesOf(asked, output)].sort((a, b) => gainOf(b) - gainOf(a));
  if (!level || job === undefined || best === undefined) return { ...shape, focus: 0, histograms: null };
  const { node, slot } = best;
  const isSplit = tree.column[node] !== LEAF;
  const parent = tree.left.findIndex((child) => child > 0 && (child === node || child + 1 === node));
  const column = Math.max(0, tree.column[isSplit ? node : parent] ?? newestTrees[output]?.column[0] ?? 0);
  const parts = shards.map(
    ({ shard }) => level.answers.find((answer) => answer.shard === shard)?.result as Histograms | undefined,
  );
  const split = isSplit ? { tree, node } : null;
  const histograms = levelHistograms({ training: data.trainingOf(job.fit), parts, slot, column, split });
  return { ...shape, focus: node, histograms: { ...histograms, column: frame.columns[column]?.name ?? "" } };
}

// The histograms that the agents sent for one node and one column, merged into a few bars.

export interface LevelHistograms {
  /** The sum of the residuals (negative gradients) in each bar, in fixed-point units. Null for a shard that has not answered. */
  readonly shards: readonly (readonly number[] | null)[];
  readonly sum: readonly number[];
  /** How many bars go to the left child; null without a split. */
  readonly leftBars: number | null;
}

interface HistogramSource {
  readonly training: Training;
  /** By shard. */
  readonly parts: readonly (Histograms | undefined)[];
  /** The node's position among those that the parts describe. */
  readonly slot: number;
  readonly column: number;
  readonly split: { readonly tree: Tree; readonly node: number } | null;
}

const BARS_MAX = 24;

/** By cell, for the cells of the node that hold rows. */
function gradientsOf(
  { mask, sums }: Histograms,
  firstWord: number,
  words: number,
): ReadonlyMap<number, number> {
  const gradients = new Map<number, number>();
  let at = 0;
  for (let word = 0; word < firstWord + words; word++)
    for (let bits = mask[word] as number; bits !== 0; bits &= bits - 1, at += 2)
      if (word >= firstWord)
        gradients.set(32 * (word - firstWord) + 31 - Math.clz32(bits & -bits), sums[at] as number);
  return gradients;
}

/** `label` is a bin's upper edge or its category, and undefined for missing values. */
function goesLeft({ tree, node }: NonNullable<HistogramSource["split"]>, label: number | undefined): boolean {
  if (label === undefined) return tree.missingLeft[node] === 1;
  return tree.categories[node]?.includes(label) ?? label <= (tree.threshold[node] as number);
}

function merged(cells: readonly number[], size: number): readonly (readonly number[])[] {
  return Array.from({ length: Math.ceil(cells.length / size) }, (_, bar) =>
    cells.slice(bar * size, (bar + 1) * size),
  );
}

/** Bins without rows are left out, and no bar has bins from both sides of the split. */
function levelHistograms({ training, parts, slot, column, split }: HistogramSource): LevelHistograms {
  const { features, starts } = training.binned;
  const words = maskWordsOf(training.binned);
  const gradients = parts.map((part) => part && gradientsOf(part, slot * words, words));
  const [left, right]: [number[], number[]] = [[], []];
  const labels = features[column]?.labels ?? [];
  for (let bin = 0; bin <= labels.length; bin++) {
    const cell = (starts[column] as number) + bin;
    if (gradients.some((one) => one?.has(cell)))
      (split && goesLeft(split, labels[bin - 1]) ? left : right).push(cell);
  }
  const size = Math.max(1, Math.ceil((left.length + right.length) / (BARS_MAX - 1)));
  const bars = [...merged(left, size), ...merged(right, size)];
  const shards = gradients.map((one) =>
    one === undefined
      ? null
      : bars.map((cells) => cells.reduce((sum, cell) => sum - (one.get(cell) ?? 0), 0)),
  );
  return {
    shards,
    sum: bars.map((_, bar) => shards.reduce((sum, one) => sum + (one?.[bar] ?? 0), 0)),
    leftBars: split && Math.ceil(left.length / size),
  };
}
