/** Chooses the rows and the nodes that the application's picture has room for, and places them. */

import { isCellTroubled, isTroubled, type PictureRow } from "#analysis/application/states.ts";
import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import { listShortNames, measureText } from "./wording.ts";

export interface PlacedRow extends PictureRow {
  /** The left edge and the middle of its label. */
  readonly x: number;
  readonly y: number;
  /** The middle of its cells. */
  readonly cellY: number;
  /** The width that its label and its note may take. */
  readonly room: number;
  /** The ids of the rows that are folded into it. */
  readonly folded: readonly string[];
  /** Whether it, or a row that is folded into it, is in trouble. */
  readonly hasTrouble: boolean;
}

export interface Column {
  /** One node, or all that have no column of their own. */
  readonly nodes: readonly number[];
  readonly x: number;
  readonly width: number;
}

export interface Layout {
  readonly rows: readonly PlacedRow[];
  readonly columns: readonly Column[];
  readonly width: number;
  /** In a narrow picture, a row's label stands above its cells. */
  readonly isStacked: boolean;
  readonly top: number;
  readonly headY: number;
  /** Of the nodes' columns. */
  readonly bottom: number;
  readonly cellHeight: number;
  readonly labelHeight: number;
  readonly platform: { readonly top: number; readonly height: number };
}

/** What the user has asked to see. */
export interface Wanted {
  readonly rows: readonly string[];
  readonly nodes: readonly number[];
}

const STACKED_BELOW = 520;
export const LABEL_PADDING = 22;
const HEAD_HEIGHT = 44;
const GAP = 8;
const ROW_HEIGHT = {
  beside: { min: 24, max: 84 },
  stacked: { min: 46, max: 60 },
} as const;
const COLUMN_WIDTH = { min: 92, easy: 150, max: 300 } as const;
const TREE_SHARE_MAX = 0.44;

/** The rows that fit, each with its ancestors: those asked for, those in trouble, and then level by level. */
function foldRows(
  rows: readonly PictureRow[],
  countMax: number,
  wanted: readonly string[],
): readonly (PictureRow & Pick<PlacedRow, "folded" | "hasTrouble">)[] {
  const byId = new Map<string | null, PictureRow>(rows.map((row) => [row.id, row]));
  const listPath = (row: PictureRow | undefined): PictureRow[] =>
    row === undefined ? [] : [row, ...listPath(byId.get(row.parent))];
  const drawn = new Set<PictureRow>();
  for (const row of [
    ...wanted.flatMap((id) => byId.get(id) ?? []),
    ...rows.filter(isTroubled),
    ...rows.toSorted((a, b) => a.depth - b.depth),
  ]) {
    const path = listPath(row).filter((one) => !drawn.has(one));
    // Of a path that is longer than the picture, the upper supervisors are left out.
    const fitting = drawn.size === 0 ? path.slice(0, countMax) : path;
    if (drawn.size + fitting.length <= countMax) for (const one of fitting) drawn.add(one);
  }
  const shown = rows.filter((row) => drawn.has(row));
  const hidden = rows.filter((row) => !drawn.has(row));
  const hosts = hidden.map((row) => listPath(row).find((one) => drawn.has(one)) ?? shown[0]);
  return shown.map((row) => {
    const folded = hidden.filter((_, at) => hosts[at] === row);
    // Unfolding takes the rows in this order.
    const ids = [...new Set([...folded.filter(isTroubled), ...folded])].map(({ id }) => id);
    return { ...row, folded: ids, hasTrouble: [row, ...folded].some(isTroubled) };
  });
}

/** The nodes with a column of their own: those asked for, those that are lost, those whose trouble is their own, and then the first. */
function chooseNodes(
  { nodes }: ClusterPictureData,
  rows: readonly PictureRow[],
  countMax: number,
  wanted: readonly number[],
): readonly (readonly number[])[] {
  const all = nodes.flatMap(({ isExtra }, node) => (isExtra ? [] : node));
  if (all.length <= countMax) return all.map((node) => [node]);
  const patterns = nodes.map(
    ({ status, isCutOff }, node) =>
      `${status} ${isCutOff} ${rows.map(({ cells }) => isCellTroubled(cells[node]))}`,
  );
  const rarity = (node: number): number => patterns.filter((one) => one === patterns[node]).length;
  // One node of each pattern comes first, so that a healthy one stands beside those in trouble.
  const isFirst = (node: number): boolean => all.find((one) => patterns[one] === patterns[node]) === node;
  const ranked = all.toSorted((a, b) => Number(isFirst(b)) - Number(isFirst(a)) || rarity(a) - rarity(b));
  const chosen = [...new Set([...wanted.filter((node) => all.includes(node)), ...ranked])].slice(
    0,
    countMax - 1,
  );
  return [
    ...chosen.sort((a, b) => a - b).map((node) => [node]),
    all.filter((node) => !chosen.includes(node)),
  ];
}

/** The width that a row's label and note ask for. */
function measureRow({ label, note, folded }: Omit<PlacedRow, "x" | "y" | "cellY" | "room">): number {
  const noteWidth = note === "" ? 0 : GAP + measureText(listShortNames(note).at(-1) ?? "");
  return measureText(label + (folded.length > 0 ? " +00" : ""), true) + LABEL_PADDING + noteWidth;
}

export function layOut(
  { width, height }: { readonly width: number; readonly height: number },
  all: readonly PictureRow[],
  cluster: ClusterPictureData,
  wanted: Wanted,
): Layout {
  const isStacked = width < STACKED_BELOW;
  const [limits, platformHeight] = isStacked ? [ROW_HEIGHT.stacked, 58] : [ROW_HEIGHT.beside, 38];
  // The root shares its line with the nodes' names, unless it has cells to show.
  const [root] = all;
  const inHead = Number(!isStacked && root?.kind === "supervisor" && !isTroubled(root));
  const free = height - HEAD_HEIGHT - platformHeight - 2 * GAP;
  const shown = foldRows(all, Math.max(2, Math.floor(free / limits.min) + inHead), wanted.rows);
  const headRows = shown[0]?.id === root?.id ? inHead : 0;
  const rowHeight = Math.min(limits.max, free / (shown.length - headRows));
  const top = 1 + (free - rowHeight * (shown.length - headRows)) / 2;
  const depths = shown.length > 0 ? shown.map(({ depth }) => depth) : [0];
  const [depthMin, levels] = [Math.min(...depths), Math.max(...depths) - Math.min(...depths)];
  const indent = isStacked ? Math.min(14, 42 / levels) : Math.min(36, 100 / levels);
  const xOf = ({ depth }: PictureRow): number => 1 + (depth - depthMin) * indent;
  const nodeCount = cluster.nodes.filter(({ isExtra }) => !isExtra).length;
  const treeMax = Math.max(TREE_SHARE_MAX * width, width - nodeCount * (COLUMN_WIDTH.easy + GAP));
  const treeWidth = Math.max(150, ...shown.map((row) => xOf(row) + measureRow(row) + 2 * GAP));
  const left = isStacked
    ? levels * indent
    : Math.min(treeMax, Math.max(treeWidth, width - nodeCount * COLUMN_WIDTH.max));
  const gap = isStacked ? 4 : GAP;
  const countMax = Math.max(2, Math.floor((width - left + gap) / (COLUMN_WIDTH.min + gap)));
  // Beside the others' column, few wide columns tell more than many narrow ones.
  const groups = chooseNodes(
    cluster,
    shown,
    nodeCount > countMax ? Math.min(4, countMax) : countMax,
    wanted.nodes,
  );
  const pitch = (width - 1 - left + gap) / groups.length;
  const headY = top + HEAD_HEIGHT / 2 + 2;
  const bottom = top + HEAD_HEIGHT + rowHeight * (shown.length - headRows) + GAP / 2;
  return {
    ...{ width, isStacked, top, headY, bottom },
    rows: shown.map((row, at) => {
      const middle = at < headRows ? headY : top + HEAD_HEIGHT + (at - headRows + 0.5) * rowHeight;
      const [y, cellY] = isStacked ? [middle - 12, middle + 11] : [middle, middle];
      return { ...row, x: xOf(row), y, cellY, room: (isStacked ? width : left) - xOf(row) - GAP };
    }),
    columns: groups.map((nodes, at) => ({ nodes, x: left + at * pitch, width: pitch - gap })),
    cellHeight: isStacked ? 22 : Math.min(32, rowHeight - 4),
    labelHeight: isStacked ? 19 : Math.min(28, rowHeight - 4),
    platform: { top: bottom + GAP, height: platformHeight },
  };
}
