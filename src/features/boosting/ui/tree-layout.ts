/**
 * Places a tree of any depth in a fixed area. Where a level has room, every node gets a label; elsewhere only the node on
 * the path to the focus does, and the others are dots.
 *
 * Invariants: nodes of a level keep their order, so edges never cross; labels neither overlap nor leave the area.
 */

import { sum } from "../../../engine/numeric/index.ts";
import type { Point } from "../../../web/picture/geometry.ts";

export interface PlacedNode extends Point {
  readonly node: number;
  /** Undefined for the root. */
  readonly parent: PlacedNode | undefined;
  /** Of its label; 0 for a dot. */
  readonly width: number;
  /** Half the height of its level; 0 if that has only dots. */
  readonly rim: number;
}

export interface TreeLayout {
  readonly nodes: readonly PlacedNode[];
  /** Of a label. */
  readonly height: number;
}

interface TreeShape {
  /** The left child of each node, or 0 in a leaf. The right child is the node after it. */
  readonly left: readonly number[];
  readonly focus: number;
  /** The levels of splits to leave room for, so that the tree does not move as it grows. */
  readonly depth: number;
}

const LABEL = { widthMin: 84, widthMax: 168, leafWidth: 42, height: 34, gap: 4 };
const DOT_SLOT = 9;

/** From the root. */
export function pathTo(left: readonly number[], focus: number): readonly number[] {
  const path = [focus];
  for (let node = focus - 1; node >= 0; node--) {
    const child = left[node] ?? 0;
    if (child > 0 && (path[0] === child || path[0] === child + 1)) path.unshift(node);
  }
  return path;
}

export function layOutTree({ left, focus, depth }: TreeShape, width: number, height: number): TreeLayout {
  const path = new Set(pathTo(left, focus));
  const labelHeight = Math.min(LABEL.height, height / (depth + 1) - 4);
  const step = Math.min(90, (height - labelHeight) / Math.max(1, depth));
  const nodes: PlacedNode[] = [];
  let level: readonly Pick<PlacedNode, "node" | "parent" | "x">[] = [
    { node: 0, parent: undefined, x: width / 2 },
  ];
  for (let index = 0; level.length > 0; index++) {
    const kinds = level.map(({ node }) => ({ isLeaf: left[node] === 0, isOnPath: path.has(node) }));
    const widths = labelWidths(kinds, width);
    const xs = spread(
      level.map(({ x }) => x),
      slotsOf(widths, width),
      width,
    );
    const y = labelHeight / 2 + index * step;
    const rim = widths.some((one) => one > 0) ? labelHeight / 2 : 0;
    const placed = level.map(({ node, parent }, i): PlacedNode => {
      return {
        node,
        parent,
        x: xs[i] as number,
        y,
        rim,
        width: widths[i] as number,
      };
    });
    nodes.push(...placed);
    const offset = width / 2 ** (index + 2);
    level = placed.flatMap((parent) => {
      const child = left[parent.node] ?? 0;
      return child === 0
        ? []
        : [-1, 1].map((side, i) => ({ node: child + i, parent, x: parent.x + side * offset }));
    });
  }
  return { nodes, height: labelHeight };
}

/** The line from a node's parent. It slants only between levels, so that it passes no label of a dot's neighbour. */
export function edgeTo({ parent, x, y, width, rim }: PlacedNode): readonly Point[] {
  if (parent === undefined) return [];
  return [
    ...(parent.width === 0 ? [parent] : []),
    { x: parent.x, y: parent.y + parent.rim },
    { x, y: y - rim },
    ...(width === 0 ? [{ x, y }] : []),
  ];
}

function labelWidths(
  kinds: readonly { isLeaf: boolean; isOnPath: boolean }[],
  room: number,
): readonly number[] {
  const leaves = kinds.filter(({ isLeaf }) => isLeaf).length;
  const spare = room - leaves * LABEL.leafWidth - kinds.length * LABEL.gap;
  const share = Math.min(LABEL.widthMax, spare / Math.max(1, kinds.length - leaves));
  const fits = leaves === kinds.length ? spare >= 0 : share >= LABEL.widthMin;
  return kinds.map(({ isLeaf, isOnPath }) => {
    if (!fits && !isOnPath) return 0;
    return isLeaf ? LABEL.leafWidth : fits ? share : Math.min(LABEL.widthMax, room / 2);
  });
}

/** Dots share what the labels leave, and may touch. */
function slotsOf(widths: readonly number[], room: number): readonly number[] {
  const labels = widths.filter((width) => width > 0);
  const taken = labels.reduce((sum, width) => sum + width + LABEL.gap, 0);
  const dot = Math.min(DOT_SLOT, (room - taken) / (widths.length - labels.length));
  return widths.map((width) => (width > 0 ? width + LABEL.gap : dot));
}

/** Centres near the wanted ones that keep the slots apart. Pushing right and pushing left both do, and so does their mean. */
function spread(wanted: readonly number[], slots: readonly number[], room: number): readonly number[] {
  const push = (xs: readonly number[], sizes: readonly number[]): readonly number[] => {
    let edge = 0;
    let remaining = sum(sizes);
    return sizes.map((size, i) => {
      const start = Math.min(room - remaining, Math.max(edge, (xs[i] as number) - size / 2));
      edge = start + size;
      remaining -= size;
      return start + size / 2;
    });
  };
  const mirror = (xs: readonly number[]): readonly number[] => xs.map((x) => room - x).reverse();
  const leftwards = mirror(push(mirror(wanted), [...slots].reverse()));
  return push(wanted, slots).map((x, i) => (x + (leftwards[i] as number)) / 2);
}
