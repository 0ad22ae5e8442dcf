/** Places a folded tree on a grid of lines, in pixels, and routes its edges, links and monitors around the labels. */

import type { Relation } from "#worker/assigns/supervision.ts";
import { formatCount } from "../../widgets/format.ts";
import { linesOf, type TreeItem } from "./tree-fold.ts";

export interface PlacedItem extends TreeItem {
  readonly parent: string | null;
  readonly level: number;
  /** The middle of the box's left edge. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** Other items are beside it, so its note is below. */
  readonly isInner: boolean;
  readonly isNoteBelow: boolean;
  /** A longer note is cut off. */
  readonly notePx: number;
  /** Where its box and note end. */
  readonly right: number;
}

export interface TreeLayout {
  /** A parent comes before its children. */
  readonly items: readonly PlacedItem[];
  readonly edges: string;
  /** The links that are always drawn: to the process that started one, and between top-level processes. */
  readonly links: string;
  readonly width: number;
  readonly height: number;
  readonly linePx: number;
  /** Only in a layout in columns: the height of a box, which holds its note too, and the edges that lead to the subject. */
  readonly boxPx?: number;
  readonly path?: string;
}

export const BOX_PX = 24;
const GAP_PX = 24;
const INDENT_PX = 16;
const BOX_WIDTH_MAX = 260;
/** Room for "would restart", so that a selection moves nothing. */
const NOTE_PX = 88;

/** A note below a worker's box makes that no wider than this. */
const INNER_NOTE_PX = 112;
/** A line of this height has room for a note below the box. */
const TWO_LINES_PX = 44;
/** How far a link between top-level processes bends into the padding. */
const BEND_PX = 14;

/** An upper estimate at 13 px. */
export function textPx(text: string): number {
  return Math.ceil(
    7.3 * text.length +
      2.5 * (text.match(/[A-Zmw]/g)?.length ?? 0) -
      2 * (text.match(/[ilt.r" ]/g)?.length ?? 0),
  );
}

/** The bar of a backlog grows by the same length for each doubling. */
export function backlogPx(backlog: number): number {
  return Math.round(4 * Math.log2(1 + backlog));
}

/** What follows the name of a folded supervisor. */
export const countText = ({ foldedCount, shape }: TreeItem): string =>
  foldedCount > 0 && shape !== "more" ? ` +${formatCount(foldedCount)}` : "";

const boxPx = (item: TreeItem): number =>
  Math.min(BOX_WIDTH_MAX, textPx((item.shortLabel ?? item.label) + countText(item)) + 22);

/** The box of an item whose children are beside it is as wide as the note below it. */
const innerPx = (item: TreeItem): number =>
  Math.max(
    boxPx(item),
    NOTE_PX,
    Math.min(item.shape === "worker" ? INNER_NOTE_PX : BOX_WIDTH_MAX, textPx(item.note)),
  );

/** Notes, and the boxes of indented levels, end before `widthMax`. */
export function layOutTree(
  roots: readonly TreeItem[],
  indentedLevels: number,
  linePx: number,
  widthMax = Number.POSITIVE_INFINITY,
): TreeLayout {
  const links: string[] = [];
  const edges: string[] = [];
  const place = (
    siblings: readonly TreeItem[],
    from: { x: number; line: number; level: number; parent: string | null },
  ): PlacedItem[] => {
    const { x, level, parent } = from;
    const isOutline = level <= indentedLevels;
    const sharedPx = Math.max(
      0,
      ...siblings.filter(({ children }) => level > 1 || children.length === 0).map(boxPx),
    );
    let { line } = from;
    return siblings.flatMap((item) => {
      const isInner = !isOutline && item.children.length > 0;
      const width = isOutline
        ? Math.min(boxPx(item), Math.max(NOTE_PX, widthMax - x))
        : isInner
          ? innerPx(item)
          : sharedPx;
      const childX = x + (isOutline ? INDENT_PX : width + GAP_PX);
      const below = place(item.children, {
        x: childX,
        line: line + Number(isOutline),
        level: level + 1,
        parent: item.id,
      });
      const children = below.filter((child) => child.parent === item.id);
      const ys = children.map((child) => child.y);
      const y =
        ((isInner ? Math.floor(((ys[0] ?? 0) + (ys.at(-1) ?? 0) - linePx) / 2 / linePx) : line) + 0.5) *
        linePx;
      const trunk = isOutline
        ? { from: x + INDENT_PX / 2, x: x + INDENT_PX / 2 }
        : { from: x + width, x: x + width + GAP_PX / 2 };
      const linked = children.filter(({ isLinked }) => isLinked);
      const supervised = children.filter(({ isLinked, isRemote }) => !isLinked && !isRemote);
      edges.push(branchPath(trunk, supervised, y));
      links.push(branchPath(trunk, linked, y));
      line += linesOf([item], indentedLevels - level + 1);
      const box = { ...item, parent, level, x, y, width, isInner };
      return [
        { ...box, ...placeNote(box, widthMax, linePx >= TWO_LINES_PX && item.children.length === 0) },
        ...below,
      ];
    });
  };
  const items = place(roots, { x: 0, line: 0, level: 1, parent: null });
  const width = Math.max(
    0,
    ...items.map(({ x, right, note, notePx }) => Math.max(right, x + Math.min(notePx, textPx(note)))),
  );
  return {
    items,
    edges: edges.join(""),
    links: links.join("") + topLinks(items, indentedLevels > 0),
    width,
    height: linesOf(roots, indentedLevels) * linePx,
    linePx,
  };
}

/** No stretch is drawn twice, which would fill the gaps of a dashed line. */
function branchPath(
  trunk: { readonly from: number; readonly x: number },
  children: readonly PlacedItem[],
  y: number,
): string {
  if (children.length === 0) return "";
  const ys = [y, ...children.map((child) => child.y)];
  const twigs = children.map((child) => `M${trunk.x} ${child.y}H${child.x}`);
  return `M${trunk.from} ${y}H${trunk.x}M${trunk.x} ${Math.min(...ys)}V${Math.max(...ys)}${twigs.join("")}`;
}

type NotePlace = Pick<PlacedItem, "isNoteBelow" | "notePx" | "right">;

function placeNote(
  { x, width, note, backlog, isInner }: Omit<PlacedItem, keyof NotePlace>,
  widthMax: number,
  hasRoomBelow: boolean,
): NotePlace {
  if (isInner || note === "") return { isNoteBelow: isInner, notePx: width, right: x + width };
  const left = x + width + backlogPx(backlog) + 14;
  if (hasRoomBelow && left + textPx(note) > widthMax)
    return { isNoteBelow: true, notePx: widthMax - x, right: x + width };
  const notePx = Math.max(NOTE_PX / 2, Math.min(textPx(note) + 8, widthMax - left + 8));
  return {
    isNoteBelow: false,
    notePx: left + textPx(note) > widthMax ? notePx : widthMax - left + 8,
    right: left + notePx - 8,
  };
}

function areLinked(a: PlacedItem, b: PlacedItem): boolean {
  return Boolean(a.links?.includes(b.pid ?? "") || b.links?.includes(a.pid ?? ""));
}

/** A straight line joins neighbours that have room between them, and an arc at the left joins the others. */
export function topLinks(items: readonly PlacedItem[], isOutline: boolean): string {
  const top = items.filter(({ level }) => level === 1);
  const pathOf = (upper: PlacedItem, lower: PlacedItem, between: number): string => {
    const fromY = upper.y + BOX_PX / 2 + (upper.isNoteBelow && upper.note !== "" ? TWO_LINES_PX - BOX_PX : 0);
    return between === 0 && !isOutline && lower.y - fromY >= BOX_PX
      ? `M${Math.min(upper.width, lower.width) / 2} ${fromY}V${lower.y}`
      : `M0 ${upper.y}C${-BEND_PX} ${upper.y} ${-BEND_PX} ${lower.y} 0 ${lower.y}`;
  };
  return top
    .flatMap((upper, place) =>
      top
        .slice(place + 1)
        .map((lower, between) => (areLinked(upper, lower) ? pathOf(upper, lower, between) : "")),
    )
    .join("");
}

function isLinkDrawn(a: PlacedItem, b: PlacedItem): boolean {
  return a.parent === b.id || b.parent === a.id || (a.level === 1 && b.level === 1 && areLinked(a, b));
}

export interface RelationLine {
  readonly kind: Relation["kind"];
  readonly path: string;
  readonly right: number;
}

const LANE_PX = 12;

/** Each kind of relation gets one vertical lane at the right of the tree. A folded process is reached at the item that holds it. */
/** In columns, a line to a folded process would cross the whole picture and end on a count. The legend names those of its kind instead. */
export function splitRelations(
  layout: TreeLayout | null,
  node: string,
  relations: readonly Relation[],
): Record<"drawn" | "named", readonly Relation[]> {
  const isFolded = ({ row }: Relation): boolean =>
    layout?.boxPx !== undefined &&
    row?.startsWith(`${node}/`) === true &&
    !layout.items.some(({ id }) => id === row);
  const kinds = new Set(relations.filter(isFolded).map(({ kind }) => kind));
  return {
    drawn: relations.filter(({ kind }) => !kinds.has(kind)),
    named: relations.filter(({ kind }) => kinds.has(kind)),
  };
}

export function routeRelations(
  layout: TreeLayout,
  subject: string | undefined,
  relations: readonly Relation[],
): RelationLine[] {
  const { items, linePx, width } = layout;
  const from = items.find(({ id }) => id === subject);
  const holderOf = (row: string | null): PlacedItem | undefined =>
    items.find(({ id, folded }) => id === row || folded.some((one) => `${row}/`.startsWith(`${one}/`))) ??
    items.find(({ id }) => row === `${id}/partition`);
  const lines: RelationLine[] = [];
  for (const kind of new Set(relations.map((relation) => relation.kind))) {
    const ends = new Set(
      relations
        .flatMap((relation) => (relation.kind === kind && holderOf(relation.row)) || [])
        .filter((end) => kind !== "link" || from === undefined || !isLinkDrawn(from, end)),
    );
    if (from === undefined || ends.add(from).size < 2) continue;
    const right = width + LANE_PX * (lines.length + 1);
    // The children of an inner item are in the way, so its line runs between two lines of the grid.
    const yOf = ({ y, isInner }: PlacedItem): number =>
      isInner ? y - linePx / 2 : y + ([0, 5, -5][lines.length] ?? 0);
    const ys = [...ends].map(yOf);
    const stubs = [...ends].map(
      (end) => `M${end.isInner ? `${end.x + end.width / 2} ${end.y}V` : `${end.right} `}${yOf(end)}H${right}`,
    );
    lines.push({ kind, right, path: `${stubs.join("")}M${right} ${Math.min(...ys)}V${Math.max(...ys)}` });
  }
  return lines;
}
