/** A decision tree with its conditions and leaf values. A row that meets a condition goes left. */

import type { ReactNode } from "react";
import { translate } from "../../../web/picture/geometry.ts";
import { Box, Label } from "../../../web/picture/shapes.tsx";
import { counted } from "../../../web/widgets/words.ts";
import type { ShownTree } from "../view/growing-tree.ts";
import type { Area } from "./histogram.tsx";
import { edgeTo, layOutTree, type PlacedNode } from "./tree-layout.ts";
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
