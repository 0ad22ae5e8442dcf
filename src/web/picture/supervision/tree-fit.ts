/**
 * Fits a node's supervision tree into a box. A page has it in columns if they fit. Otherwise, as few top levels as the width demands
 * are an indented list. What is too tall is collapsed.
 */

import type { SupervisionAssigns } from "../../../host/assigns/views.ts";
import { COLUMN_LINE_PX, type ColumnRoom, countColumnLines, layOutColumns } from "./tree-columns.ts";
import { chooseCrashRoute } from "./tree-entries.ts";
import { type FoldOptions, foldTree, linesOf } from "./tree-fold.ts";
import { layOutTree, type TreeLayout } from "./tree-layout.ts";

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
