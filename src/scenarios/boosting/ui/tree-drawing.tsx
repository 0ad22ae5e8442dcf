/** A decision tree with its conditions and leaf values. A row that meets a condition goes left. */

import type { ReactNode } from "react";
import { sum } from "#beam/numeric/index.ts";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { ShownTree } from "../view/growing-tree.ts";
import type { Area } from "./histogram.tsx";
import { conditionOf, fitted, leafText } from "./wording.ts";

const TWO_LINES_HEIGHT = 30;

export function TreeDrawing(props: Area & { readonly tree: ShownTree; readonly depth: number }): ReactNode {
  const { tree, depth } = props;
  const { nodes, height } = layOutTree({ ...tree, depth }, props.width, props.height);
  const isFocused = tree.histograms !== null;
  const edgeTone = ({ node, parent }: PlacedNode): string =>
    isFocused && parent?.node === tree.focus ? (node % 2 === 1 ? "accent" : "second") : "quiet";
  const edges = (tone: string): string =>
    nodes
      .filter((one) => edgeTone(one) === tone)
      .flatMap((one) =>
        edgeTo(one).map(({ x, y }, at) => `${at === 0 ? "M" : "L"}${x.toFixed(1)} ${y.toFixed(1)}`),
      )
      .join("");
  const dots = nodes.map(({ x, y, width }) => (width > 0 ? "" : `M${x.toFixed(1)} ${y.toFixed(1)}v0`));
  return (
    <g transform={translate(props.at)}>
      {["quiet", "accent", "second"].map((tone) => (
        <path
          key={tone}
          className="picture-link"
          data-tone={tone}
          strokeWidth={tone === "quiet" ? 1 : 3}
          d={edges(tone)}
        />
      ))}
      <path className="boosting-dots" d={dots.join("")} />
      {nodes.map((placed) =>
        placed.width === 0 ? null : (
          <TreeNode
            key={placed.node}
            {...{ tree, placed, height }}
            isFocus={isFocused && placed.node === tree.focus}
          />
        ),
      )}
    </g>
  );
}

interface TreeNodeProps {
  readonly tree: ShownTree;
  readonly placed: PlacedNode;
  readonly height: number;
  readonly isFocus: boolean;
}

function TreeNode({ tree, placed: { node, x, y, width }, height, isFocus }: TreeNodeProps): ReactNode {
  const rule = tree.rules[node];
  const isOpen = tree.open.includes(node);
  const size = Math.min(12, height - 1);
  const room = width - 4;
  const condition = rule ? conditionOf(rule) : isOpen ? "?" : leafText(tree.value[node] ?? 0);
  const brief = fitted(condition, 0.6 * room, size);
  const lines = !rule
    ? [condition]
    : height >= TWO_LINES_HEIGHT
      ? [fitted(rule.column, room, size), fitted(condition, room, size)]
      : [`${fitted(rule.column, room - 0.6 * size * (brief.length + 1), size)} ${brief}`];
  const boxHeight = rule ? height : Math.min(height, 22);
  return (
    <Box
      at={{ x: x - width / 2, y: y - height / 2 }}
      {...{ width, height: boxHeight }}
      radius={rule ? 5 : boxHeight / 2}
      tone={isFocus ? "accent" : "neutral"}
      fill={isOpen ? "dashed" : isFocus || !rule ? "tint" : "plain"}
    >
      {isOpen ? null : (
        <title>{`${rule ? `${rule.column} ` : ""}${condition}: ${counted(tree.rows[node] ?? 0, "row")}`}</title>
      )}
      {[...lines.entries()].map(([line, text]) => (
        <Label
          key={line}
          at={{ x: width / 2, y: boxHeight / 2 + (line - (lines.length - 1) / 2) * 14 }}
          size={size}
          isBold={line === 1}
        >
          {text}
        </Label>
      ))}
    </Box>
  );
}

// Places a tree of any depth in a fixed area. Where a level has room, every node gets a label; elsewhere only the node on
// the path to the focus does, and the others are dots.
//
// Invariants: nodes of a level keep their order, so edges never cross; labels neither overlap nor leave the area.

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
