/** The tree that the page shows, and the histograms from which its newest level was chosen. */

import { type Histograms, LEAF, type Tree } from "../../../platform/mabeam/boosting/index.ts";
import type { Frame } from "../../../platform/mabeam/learning/index.ts";
import type { CoordinatorState } from "../model/drive.ts";
import type { TrainingData } from "../model/training-data.ts";
import type { BoostingReading } from "../readings.ts";
import { type LevelHistograms, levelHistograms } from "./level-histograms.ts";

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
