/** The nodes of a cluster without agents: who leads, who is suspected, and the jobs, names and locks on each. */

import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import type { TopicInput } from "#dashboard/parts/picture/contract.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { onEllipse, type Point } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Picture } from "#dashboard/parts/picture/picture.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import type { ClusterAssigns, ClusterNode } from "../view/cluster-assigns.ts";
import { doubtersOf } from "../view/cluster-messages.ts";

interface Line {
  readonly text: string;
  readonly tone: Tone;
  /** A remark has no outline. */
  readonly fill?: "tint" | "dashed";
}

const HEAD_HEIGHT = 24;
const LINE_HEIGHT = 20;
/** Of the font size. */
const CHARACTER_WIDTH = 0.58;

export function ServicesPicture({ assigns, select, playing, drawTimeUs }: TopicInput<"cluster">): ReactNode {
  const { order, cuts } = assigns;
  const nodes = order.flatMap((id) => assigns.nodes[id] ?? []);
  const described = nodes.map((node) => [titleOf(node), ...linesOf(assigns, node).map(({ text }) => text)]);
  const description = `${described.map((parts) => parts.join(", ")).join(". ")}. Links cut: ${cuts.length}.`;
  return (
    <Picture label="Nodes and what runs on them" {...{ description, playing, drawTimeUs }}>
      {({ width, height, isNarrow }) => {
        const scale = Math.min(1, 5 / nodes.length);
        const size = { x: scale * (isNarrow ? 122 : 204), y: scale * (isNarrow ? 104 : 118) };
        const radii = { x: Math.min(330, (width - size.x) / 1.92), y: (height - size.y - 4) / 1.81 };
        // A pentagon reaches less far below its centre than above it.
        if (nodes.length !== 5) radii.y = (height - size.y - 4) / 2;
        const centre = { x: width / 2, y: radii.y + size.y / 2 + 2 };
        const at = (index: number): Point => onEllipse(centre, radii, index, nodes.length);
        return (
          <>
            {order.flatMap((a, i) =>
              order
                .slice(0, i)
                .map((b, j) => (
                  <Link key={a + b} from={at(j)} to={at(i)} isBroken={cuts.includes(`${b}-${a}`)} />
                )),
            )}
            {nodes.map((node, index) => (
              <Control key={node.id} label={`Inspect ${node.id}`} onPress={() => select(node.id)}>
                <NodeBox node={node} lines={linesOf(assigns, node)} centre={at(index)} size={size} />
              </Control>
            ))}
          </>
        );
      }}
    </Picture>
  );
}

function titleOf({ id, status, election }: ClusterNode): string {
  if (status !== "up") return `${id} ${status === "down" ? "crashed" : "paused"}`;
  if (election === null) return id;
  if (election.leader === id) return `${id} leader`;
  return election.leader === null ? `${id} has no leader` : `${id} follows ${election.leader}`;
}

function linesOf({ jobs, sections }: ClusterAssigns, node: ClusterNode): readonly Line[] {
  const doubters = doubtersOf(node);
  const copies = jobs.flatMap(({ id, node: placed, copies }): Line | [] => {
    const phase = copies[node.id];
    if (phase === undefined) return [];
    if (placed !== node.id) return { text: `${id}: stale copy`, tone: "warning", fill: "dashed" };
    return phase === "running"
      ? { text: id, tone: "accent", fill: "tint" }
      : { text: `${id}: ${phase}`, tone: "accent", fill: "dashed" };
  });
  const shares = sections.flatMap(({ rows }) =>
    rows.flatMap(({ cells }): Line | [] => {
      const { label = null, isHere } = cells[node.id] ?? {};
      if (label === null) return [];
      if (!isHere) return { text: label, tone: "neutral" };
      const isContested = Object.values(cells).filter((cell) => cell.isHere).length > 1;
      return { text: label, tone: isContested ? "warning" : "accent", fill: "tint" };
    }),
  );
  const remarks = [
    doubters.length > 0 && `suspected by ${pluralize(doubters.length, "node")}`,
    node.hasLease === false && node.status === "up" && "no lease, so no jobs",
  ];
  return [
    ...remarks.flatMap((text): Line | [] => (text ? { text, tone: "warning" } : [])),
    ...copies,
    ...shares,
  ];
}

interface NodeBoxProps {
  readonly node: ClusterNode;
  readonly lines: readonly Line[];
  readonly centre: Point;
  readonly size: Point;
}

function NodeBox({ node, lines, centre, size }: NodeBoxProps): ReactNode {
  const { id, status, election } = node;
  const isDown = status === "down";
  const isAdrift = status === "paused" || election?.leader === null;
  const pitch = Math.min(LINE_HEIGHT, (size.y - HEAD_HEIGHT - 4) / Math.max(1, lines.length));
  const fitted = (text: string, most: number): number =>
    Math.min(most, (size.x - 16) / (CHARACTER_WIDTH * text.length));
  return (
    <Box
      at={{ x: centre.x - size.x / 2, y: centre.y - size.y / 2 }}
      width={size.x}
      height={size.y}
      tone={isDown ? "bad" : isAdrift ? "warning" : election?.leader === id ? "accent" : "neutral"}
      fill={isDown ? "down" : isAdrift || election?.leader === id ? "tint" : "plain"}
    >
      <Label at={{ x: size.x / 2, y: HEAD_HEIGHT / 2 + 1 }} size={fitted(titleOf(node), 15) - 1} isBold>
        {titleOf(node)}
      </Label>
      {lines.map(({ text, tone, fill }, index) => {
        const y = HEAD_HEIGHT + index * pitch;
        const label = { size: fitted(text, Math.min(13, pitch - 3)), children: text };
        return fill === undefined ? (
          <Label
            key={text}
            at={{ x: size.x / 2, y: y + pitch / 2 }}
            tone={isDown ? undefined : tone}
            {...label}
          />
        ) : (
          <Box
            key={text}
            at={{ x: 6, y }}
            width={size.x - 12}
            height={pitch - 3}
            radius={4}
            {...{ tone, fill }}
          >
            <Label at={{ x: size.x / 2 - 6, y: (pitch - 3) / 2 }} {...label} />
          </Box>
        );
      })}
    </Box>
  );
}
