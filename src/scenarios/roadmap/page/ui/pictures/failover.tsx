/** The nodes after one has crashed, each with its supervisor and agents, and above them the supervisor that spans the cluster. */

import type { ReactNode } from "react";
import { listed } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { Branches } from "#dashboard/parts/picture/lifeline.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { AgentShape, Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { FailoverFacts } from "../../../index.ts";
import { type DrawingProps, NARROW_WIDTH, Note, numberAgent, Tag } from "./parts.tsx";

const GAP = 10;

export function FailoverDrawing({ facts, width, height }: DrawingProps<FailoverFacts>): ReactNode {
  const { nodes, crashed, isDistributed, agents } = facts;
  const isNarrow = width < NARROW_WIDTH;
  const [edge, pad] = [isNarrow ? 8 : 16, Math.max(8, (height - 200) / 7)];
  const [bar, top] = [pad + 16, pad + 32 + Math.max(34, height * 0.15)];
  const shownOn = (node: string) => [
    ...agents.filter(({ home }) => home === node),
    ...agents.filter((agent) => agent.node === node && agent.home !== node),
  ];
  // On a phone a node that takes in agents needs more room than the others.
  const weights = nodes.map((node) => (isNarrow ? shownOn(node).length + 1.5 : 1));
  const unit = (width - 2 * edge - GAP * (nodes.length - 1)) / sum(weights);
  return (
    <>
      <Tag
        at={{ x: edge, y: bar }}
        width={width - 2 * edge}
        height={32}
        tone={isDistributed ? "good" : "bad"}
        fill={isDistributed ? "tint" : "dashed"}
      >
        {isDistributed ? "Distributed supervisor" : "No supervisor above the nodes"}
      </Tag>
      {nodes.map((node, index) => {
        const left = weights.slice(0, index).reduce((x, weight) => x + weight * unit + GAP, edge);
        const nodeWidth = (weights[index] ?? 1) * unit;
        const arrivals = agents.filter((agent) => agent.node === node && agent.home !== node).length;
        const x = left + (isNarrow ? 14 : 24);
        const [upper, lower] = [
          { x, y: bar + 18 },
          { x, y: top - 2 },
        ];
        const note = { x: x + 9, y: (upper.y + lower.y) / 2 };
        return (
          <g key={node}>
            {node === crashed && isDistributed && (
              <>
                <Link from={lower} to={upper} tone="bad" width={2} isDashed hasArrow />
                <Note at={note} anchor="start" tone="bad">
                  {isNarrow ? "lost" : "node lost"}
                </Note>
              </>
            )}
            {arrivals > 0 && (
              <>
                <Link from={upper} to={lower} tone="good" width={2.5} hasArrow />
                <Note at={note} anchor="start" tone="good">
                  {isNarrow ? "restarts" : "restarts them here"}
                </Note>
              </>
            )}
            <g transform={`translate(${left} ${top})`}>
              <NodeBox
                name={node}
                isDown={node === crashed}
                agents={shownOn(node)}
                width={nodeWidth}
                height={height - pad - top}
              />
            </g>
          </g>
        );
      })}
    </>
  );
}

interface NodeProps extends Pick<FailoverFacts, "agents"> {
  readonly name: string;
  readonly isDown: boolean;
  readonly width: number;
  readonly height: number;
}

function NodeBox({ name, isDown, agents, width, height }: NodeProps): ReactNode {
  const pitch = Math.min(60, (width - 8) / agents.length);
  const radius = Math.min(22, pitch * 0.52, height / 7.5);
  const [supervisor, row, tagWidth] = [height * 0.35, height * 0.67, Math.min(100, width - 8)];
  const places = agents.map((_, index) => ({
    x: width / 2 + pitch * (index - (agents.length - 1) / 2),
    y: row,
  }));
  const hosts = [...new Set(agents.flatMap(({ node }) => node ?? []))];
  const isLost = agents.some(({ node }) => node === null);
  return (
    <Box at={{ x: 0, y: 0 }} {...{ width, height }} tone={isDown ? "bad" : "quiet"} fill="pale">
      <Label
        at={{ x: width / 2, y: height * 0.06 + 8 }}
        size={width < 110 ? 13 : 14}
        tone={isDown ? "bad" : undefined}
        isBold
      >
        {isDown ? `${name} crashed` : name}
      </Label>
      <Branches
        from={{ x: width / 2, y: supervisor + 12 }}
        to={places.map(({ x, y }) => ({ x, y: y - radius }))}
      />
      <Tag
        at={{ x: (width - tagWidth) / 2, y: supervisor }}
        width={tagWidth}
        height={24}
        tone={isDown ? "bad" : "neutral"}
        fill={isDown ? "dashed" : "plain"}
      >
        supervisor
      </Tag>
      {agents.map(({ name: agent, home, node }, index) => (
        <AgentShape
          key={agent}
          at={places[index] ?? { x: 0, y: 0 }}
          radius={radius}
          tone={node === null ? "bad" : isDown ? "quiet" : home === name ? "accent" : "good"}
          fill={isDown ? "dashed" : home === name ? "tint" : "solid"}
        >
          <Label at={{ x: 0, y: 0 }} size={14} isBold>
            {numberAgent(agent)}
          </Label>
          {node === null && <Badge at={{ x: radius * 0.7, y: -radius * 0.7 }} sign="cross" radius={8} />}
        </AgentShape>
      ))}
      {isDown && (
        <Note at={{ x: width / 2, y: (row + radius + height) / 2 }} tone={isLost ? "bad" : "good"}>
          {isLost ? "stay dead" : `${width < 150 ? "to" : "moved to"} ${listed(hosts)}`}
        </Note>
      )}
    </Box>
  );
}
