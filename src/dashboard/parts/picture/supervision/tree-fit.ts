/**
 * Fits a node's supervision tree into a box. A page has it in columns if they fit. Otherwise, as few top levels as the width demands
 * are an indented list. What is too tall is collapsed.
 */

import { sumBy } from "#beam/numeric/index.ts";
import type { SupervisionAssigns } from "#worker/assigns/views.ts";
import { chooseCrashRoute } from "./tree-entries.ts";
import { type FoldOptions, foldTree, linesOf, type TreeItem } from "./tree-fold.ts";
import { countText, layOutTree, type PlacedItem, type TreeLayout, textPx, topLinks } from "./tree-layout.ts";

export type FitOptions = Omit<FoldOptions, "linesMax" | "indentedLevels" | "countLines">;

/** The heights of a line. `tight` is used only where it saves the tree from being collapsed. */
const LINE_PX = { tight: 26, min: 30, max: 46 } as const;
const LINES_MIN = { page: 8, compact: 4 } as const;
/** The padding around the tree, including the room for the lines of links and monitors or for their legend. */
const MARGIN_PX = { x: 48, y: 44, compactY: 36 } as const;
/** On a page, what a list keeps free at the right of its boxes: a short note, and beyond it the padding and the arrows of a crash. */
const ROOM_PX = { note: 96, arrows: 60 } as const;
/** The most lines that a window can show. A tree with more is always collapsed. */
const WHOLE_LINES_MAX = 40;

const marginPxOf = ({ isCompact }: FitOptions): number => (isCompact ? MARGIN_PX.compactY : MARGIN_PX.y);

const isFolded = ({ items }: TreeLayout): boolean => items.some(({ folded }) => folded.length > 0);

function layOutInWidth(
  assigns: SupervisionAssigns,
  options: FitOptions,
  room: { readonly widthPx: number; readonly heightPx: number; readonly linePx: number },
): TreeLayout {
  const { widthPx, heightPx } = room;
  const { isCompact } = options;
  const [afterNotesPx, afterBoxesPx] = isCompact
    ? [MARGIN_PX.x, 2 * MARGIN_PX.x]
    : [ROOM_PX.arrows, ROOM_PX.note + ROOM_PX.arrows];
  const linesMax = Math.max(LINES_MIN[isCompact ? "compact" : "page"], Math.floor(heightPx / room.linePx));
  for (let indentedLevels = 0; ; indentedLevels++) {
    const roots = foldTree(assigns, { ...options, linesMax, indentedLevels });
    const evenPx = 2 * Math.floor(heightPx / linesOf(roots, indentedLevels) / 2);
    const linePx = Math.max(room.linePx, Math.min(LINE_PX.max, evenPx));
    const layout = layOutTree(roots, indentedLevels, linePx, widthPx - afterNotesPx);
    // The notes beside the boxes come and go, so only the boxes decide whether the tree fits.
    const fits = layout.items.every(({ x, width }) => x + width + afterBoxesPx <= widthPx);
    if (fits || layout.items.every(({ level }) => level <= indentedLevels)) return layout;
  }
}

function fitColumns(
  assigns: SupervisionAssigns,
  options: FitOptions,
  room: ColumnRoom,
): TreeLayout | undefined {
  const { subject } = options;
  const aim = chooseCrashRoute(assigns, options)?.row ?? subject;
  const roots = foldTree(assigns, {
    ...options,
    indentedLevels: 0,
    linesMax: Math.floor(room.heightPx / room.textScale / COLUMN_LINE_PX.min),
    countLines: (some) => countColumnLines(some, aim),
  });
  return layOutColumns(roots, { aim, subject }, room);
}

/** `textScale` is the size of a page's text, as a multiple of 13 px. */
export function layOutToFit(
  assigns: SupervisionAssigns,
  options: FitOptions,
  { width: widthPx, height }: { readonly width: number; readonly height: number },
  textScale = 1,
): TreeLayout {
  const heightPx = height - marginPxOf(options);
  const room = { widthPx: widthPx - MARGIN_PX.x - 16, heightPx, textScale };
  const columns = options.isCompact ? undefined : fitColumns(assigns, options, room);
  if (columns !== undefined) return columns;
  const layout = layOutInWidth(assigns, options, { widthPx, heightPx, linePx: LINE_PX.min });
  if (!options.isCompact || !isFolded(layout)) return layout;
  const tight = layOutInWidth(assigns, options, { widthPx, heightPx, linePx: LINE_PX.tight });
  return isFolded(tight) ? layout : tight;
}

export interface TreeNeed {
  /** The least height of a box in which nothing is collapsed. It is infinite for a tree that no window can hold. */
  readonly leastPx: number;
  /** The least height at which the lines have their normal spacing. */
  readonly easyPx: number;
  /** Whether the tree fits the width without cutting off a name. */
  readonly fitsWidth: boolean;
  /** With its notes and padding. */
  readonly widthPx: number;
}

/** The space that a compact tree, which has only the program's own processes, needs in a box of this width. */
export function needOfTree(assigns: SupervisionAssigns, node: string, widthPx: number): TreeNeed {
  const options = { node, subject: undefined, isSelected: false, isCompact: true, opened: [] };
  const linePx = LINE_PX.tight;
  const layout = layOutInWidth(assigns, options, { widthPx, heightPx: WHOLE_LINES_MAX * linePx, linePx });
  const lines = isFolded(layout) ? Number.POSITIVE_INFINITY : layout.height / layout.linePx;
  return {
    leastPx: lines * LINE_PX.tight + MARGIN_PX.compactY,
    easyPx: lines * LINE_PX.min + MARGIN_PX.compactY,
    widthPx: layout.width + 2 * MARGIN_PX.x,
    fitsWidth: layout.items.every(({ x, width }) => x + width < widthPx - MARGIN_PX.x),
  };
}

// Lays a folded tree out over a whole card, with a column for each level. The path to one process is a straight line, and the gap
// before that process has room for its arrows.

interface Cell {
  readonly item: TreeItem;
  readonly parent: Cell | undefined;
  readonly line: number;
}

interface ColumnRoom {
  readonly widthPx: number;
  readonly heightPx: number;
  /** The size of the text, as a multiple of 13 px. */
  readonly textScale: number;
}

/** The heights of a line and of a box, and the gaps between columns, all at 13 px. */
const COLUMN_LINE_PX = { min: 43, max: 72 } as const;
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

function countColumnLines(roots: readonly TreeItem[], aim: string | undefined): number {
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
function layOutColumns(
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
