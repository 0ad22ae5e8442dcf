/** Places a folded tree on a grid of lines, in pixels, and routes its edges, links and monitors around the labels. */

import type { Relation } from "../../../host/assigns/supervision.ts";
import { linesOf, type TreeItem } from "./tree-fold.ts";

export interface PlacedItem extends TreeItem {
  readonly parent: string | null;
  readonly level: number;
  /** The middle of the box's left edge. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** Its children are beside it, so its note is below. */
  readonly isInner: boolean;
  /** Where its box and note end. */
  readonly right: number;
}

export interface TreeLayout {
  /** A parent comes before its children. */
  readonly items: readonly PlacedItem[];
  readonly edges: string;
  readonly width: number;
  readonly height: number;
  readonly linePx: number;
}

export const BOX_PX = 26;
const GAP_PX = 24;
const INDENT_PX = 16;
const BOX_WIDTH_MAX = 260;
/** Room for "would restart", so that a selection moves nothing. */
const NOTE_PX = 88;

/** An upper estimate at 13 px. */
function textPx(text: string): number {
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

export function layOutTree(roots: readonly TreeItem[], isOutline: boolean, linePx: number): TreeLayout {
  const edges: string[] = [];
  const boxPx = ({ label }: TreeItem): number => Math.min(BOX_WIDTH_MAX, textPx(label) + 22);
  const place = (
    siblings: readonly TreeItem[],
    from: { x: number; line: number; level: number; parent: string | null },
  ): PlacedItem[] => {
    const { x, level, parent } = from;
    const sharedPx = Math.max(0, ...siblings.map(boxPx));
    let { line } = from;
    return siblings.flatMap((item) => {
      const isInner = !isOutline && item.children.length > 0;
      const width = isOutline
        ? boxPx(item)
        : isInner
          ? Math.max(boxPx(item), NOTE_PX, textPx(item.note))
          : sharedPx;
      const childX = x + (isOutline ? INDENT_PX : width + GAP_PX);
      const below = place(item.children, {
        x: childX,
        line: line + Number(isOutline),
        level: level + 1,
        parent: item.id,
      });
      const ys = below.filter((child) => child.parent === item.id).map((child) => child.y);
      const y =
        ((isInner ? Math.floor(((ys[0] ?? 0) + (ys.at(-1) ?? 0) - linePx) / 2 / linePx) : line) + 0.5) *
        linePx;
      const trunk = isOutline ? `M${x + INDENT_PX / 2} ${y}` : `M${x + width} ${y}h${GAP_PX / 2}`;
      edges.push(...ys.map((childY) => `${trunk}V${childY}H${childX}`));
      line += linesOf([item], isOutline);
      const right =
        x + width + (isInner || item.note === "" ? 0 : textPx(item.note) + backlogPx(item.backlog) + 14);
      return [{ ...item, parent, level, x, y, width, isInner, right }, ...below];
    });
  };
  const items = place(roots, { x: 0, line: 0, level: 1, parent: null });
  const width = Math.max(0, ...items.map(({ right }) => right));
  return { items, edges: edges.join(""), width, height: linesOf(roots, isOutline) * linePx, linePx };
}

export interface RelationLine {
  readonly kind: Relation["kind"];
  readonly path: string;
  readonly right: number;
}

const LANE_PX = 12;

/** Each kind of relation gets one vertical lane at the right of the tree. A folded process is reached at the item that holds it. */
export function routeRelations(
  layout: TreeLayout,
  subject: string | undefined,
  relations: readonly Relation[],
): RelationLine[] {
  const { items, linePx, width } = layout;
  const from = items.find(({ id }) => id === subject);
  const holderOf = (row: string | null): PlacedItem | undefined =>
    items.find(({ id, folded }) => id === row || folded.some((one) => `${row}/`.startsWith(`${one}/`)));
  const lines: RelationLine[] = [];
  for (const kind of new Set(relations.map((relation) => relation.kind))) {
    const ends = new Set(
      relations.flatMap((relation) => (relation.kind === kind && holderOf(relation.row)) || []),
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
