/** The histograms that the agents sent for one node and one column, merged into a few bars. */

import {
  type Histograms,
  maskWordsOf,
  type Training,
  type Tree,
} from "../../../platform/mabeam/boosting/index.ts";

export interface LevelHistograms {
  /** The sum of the residuals (negative gradients) in each bar, in fixed-point units. Null for a shard that has not answered. */
  readonly shards: readonly (readonly number[] | null)[];
  readonly sum: readonly number[];
  /** How many bars go to the left child; null without a split. */
  readonly leftBars: number | null;
}

export interface HistogramSource {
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
export function levelHistograms({ training, parts, slot, column, split }: HistogramSource): LevelHistograms {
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
