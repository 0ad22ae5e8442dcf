/**
 * Lays a folded tree out over a whole card, with a column for each level. The path to one process is a straight line, and the gap
 * before that process has room for its arrows.
 */

import { sumBy } from "../../../engine/numeric/index.ts";
import type { TreeItem } from "./tree-fold.ts";
import { countText, type PlacedItem, type TreeLayout, textPx, topLinks } from "./tree-layout.ts";

interface Cell {
  readonly item: TreeItem;
  readonly parent: Cell | undefined;
  readonly line: number;
}

export interface ColumnRoom {
  readonly widthPx: number;
  readonly heightPx: number;
  /** The size of the text, as a multiple of 13 px. */
  readonly textScale: number;
}

/** The heights of a line and of a box, and the gaps between columns, all at 13 px. */
export const COLUMN_LINE_PX = { min: 43, max: 72 } as const;
const BOX_HEIGHT_MAX = 52;
const BOX_WIDTH = { min: 64, max: 260 } as const;
const GAP_PX = { plain: 26, arrows: 124 } as const;
/** The most that a column's box and its gap each grow in a wide card. */
const SPARE_MAX_PX = 72;
const BEND_PX = 8;

const holds = (item: TreeItem, id: string | undefined): boolean =>
  item.id === id || item.children.some((child) => holds(child, id));

/** Whether at most one item of each level is unfolded. */
function isChain(items: readonly TreeItem[]): boolean {
  const open = items.filter(({ children }) => children.length > 0);
  return open.length <= 1 && open.every(({ children }) => isChain(children));
}

/**
 * The cells of each level. A parent is on the line of the child that leads to `aim`, or else in the middle of its children.
 * In a chain, the columns share their lines. Otherwise each leaf has its own, so that branches stay apart.
 */
function assignLines(roots: readonly TreeItem[], aim: string | undefined): Cell[][] {
  const columns: Cell[][] = [];
  const sharesLines = isChain(roots);
  const heightOf = ({ children }: TreeItem): number =>
    sharesLines || children.length === 0 ? 1 : sumBy(children, heightOf);
  const offsetsOf = (siblings: readonly TreeItem[]): number[] => {
    let top = 0;
    return siblings.map((item) => {
      const above = top;
      top += heightOf(item);
      return above + (sharesLines ? 0 : anchorOf(item.children));
    });
  };
  const anchorOf = (siblings: readonly TreeItem[]): number => {
    const offsets = offsetsOf(siblings);
    return (
      offsets[siblings.findIndex((item) => holds(item, aim))] ??
      ((offsets[0] ?? 0) + (offsets.at(-1) ?? 0)) / 2
    );
  };
  const place = (siblings: readonly TreeItem[], parent: Cell | undefined, level: number): void => {
    if (siblings.length === 0) return;
    const [offsets, first] = [offsetsOf(siblings), (parent?.line ?? 0) - anchorOf(siblings)];
    const cells = siblings.map((item, index) => ({ item, parent, line: first + (offsets[index] ?? 0) }));
    columns[level] = [...(columns[level] ?? []), ...cells];
    for (const cell of cells) place(cell.item.children, cell, level + 1);
  };
  place(roots, undefined, 0);
  return columns;
}

function spanOf(columns: readonly (readonly Cell[])[]): readonly [first: number, count: number] {
  const lines = columns.flat().map(({ line }) => line);
  return lines.length === 0 ? [0, 0] : [Math.min(...lines), Math.max(...lines) - Math.min(...lines) + 1];
}

export function countColumnLines(roots: readonly TreeItem[], aim: string | undefined): number {
  return spanOf(assignLines(roots, aim))[1];
}

/** From a parent to one child, with the vertical part close to the child. */
function edgePath(parent: PlacedItem, child: PlacedItem): string {
  const [trunk, rise] = [child.x - 2 * BEND_PX, child.y - parent.y];
  const bend = Math.sign(rise) * BEND_PX;
  const turn = `H${trunk - BEND_PX}q${BEND_PX} 0 ${BEND_PX} ${bend}V${child.y - bend}q0 ${bend} ${BEND_PX} ${bend}`;
  return `M${parent.right} ${parent.y}${rise === 0 ? "" : turn}H${child.x}`;
}

/** Undefined if the columns do not fit the width. The edges to `subject` are the layout's `path`. */
export function layOutColumns(
  roots: readonly TreeItem[],
  { aim, subject }: { readonly aim: string | undefined; readonly subject: string | undefined },
  { widthPx, heightPx, textScale }: ColumnRoom,
): TreeLayout | undefined {
  const columns = assignLines(roots, aim);
  const [firstLine, lineCount] = spanOf(columns);
  const needOf = ({ item }: Cell): number =>
    Math.max(BOX_WIDTH.min, textPx(item.label + countText(item)), 0.88 * textPx(item.note)) + 20;
  const needs = columns.map((cells) => textScale * Math.min(BOX_WIDTH.max, Math.max(...cells.map(needOf))));
  const gaps = columns.map((cells, level) =>
    level === 0 ? 0 : textScale * GAP_PX[cells.some(({ item }) => item.id === aim) ? "arrows" : "plain"],
  );
  const freePx = widthPx - sumBy([...needs, ...gaps], Number);
  if (freePx < 0 || lineCount === 0) return undefined;
  const sparePx = Math.min(SPARE_MAX_PX * textScale, freePx / (2 * columns.length - 1));
  const linePx = Math.floor(
    Math.max(textScale * COLUMN_LINE_PX.min, Math.min(textScale * COLUMN_LINE_PX.max, heightPx / lineCount)),
  );
  const placed = new Map<TreeItem | undefined, PlacedItem>();
  let right = -sparePx;
  for (const [level, cells] of columns.entries()) {
    const x = Math.round(right + sparePx + (gaps[level] ?? 0));
    const width = Math.floor((needs[level] ?? 0) + sparePx);
    right = x + width;
    for (const { item, parent, line } of cells)
      placed.set(item, {
        ...{ ...item, x, width, right, notePx: width, isNoteBelow: true },
        parent: parent?.item.id ?? null,
        level: level + 1,
        y: Math.round((line - firstLine + 0.5) * linePx),
        isInner: level < columns.length - 1,
      });
  }
  const inOrder = (item: TreeItem): PlacedItem[] =>
    [placed.get(item) ?? [], ...item.children.map(inOrder)].flat();
  const items = roots.flatMap(inOrder);
  const edgesTo = (isDrawn: (child: TreeItem) => unknown): string =>
    items
      .flatMap((parent) =>
        parent.children.filter(isDrawn).map((child) => edgePath(parent, placed.get(child) as PlacedItem)),
      )
      .join("");
  return {
    ...{ items, linePx, width: right, height: lineCount * linePx },
    boxPx: Math.min(Math.round(textScale * BOX_HEIGHT_MAX), linePx - 6),
    edges: edgesTo(({ isLinked, isRemote }) => !isLinked && !isRemote),
    links: edgesTo(({ isLinked }) => isLinked) + topLinks(items, true),
    path: edgesTo((child) => !child.isLinked && holds(child, subject)),
  };
}
