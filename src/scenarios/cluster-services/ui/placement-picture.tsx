/** The platform's failover: a column for each node, and a row for each agent with its copies. */

import type { ReactNode } from "react";
import type { ClusterPictureData, PictureAgent, PictureQueue } from "#analysis/cluster/picture-data.ts";
import { describeCluster, stateOf } from "#dashboard/parts/picture/cluster/wording.ts";
import type { TopicInput } from "#dashboard/parts/picture/contract.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { Gauge } from "#dashboard/parts/picture/gauges.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { AgentShape, Box, type Fill, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";

type Props = TopicInput<"cluster"> & { readonly data: ClusterPictureData };

interface Grid {
  /** The middle of a node's column, by its index. */
  readonly xOf: (node: number) => number;
  readonly columnWidth: number;
  readonly rowHeight: number;
  readonly height: number;
}

const HEAD_HEIGHT = 62;
const QUEUE_HEIGHT = 48;
/** A narrower column has no room for remarks. */
const ROOMY_COLUMN = 124;
const ORIGIN = { x: 0, y: 0 };

const LEGEND: readonly LegendEntry[] = [
  { text: "runs on its home node", mark: <AgentShape at={ORIGIN} radius={9} /> },
  { text: "moved to another node", mark: <AgentShape at={ORIGIN} radius={9} fill="solid" /> },
  { text: "not running here", mark: <AgentShape at={ORIGIN} radius={9} tone="neutral" fill="dashed" /> },
  { text: "stale copy, fenced", mark: <AgentShape at={ORIGIN} radius={9} tone="warning" fill="solid" /> },
];

export function PlacementPicture(props: Props): ReactNode {
  const { data, playing, drawTimeUs } = props;
  return (
    <Picture
      label="Where each agent runs"
      description={describeCluster(data)}
      legend={LEGEND}
      isFluid
      {...{ playing, drawTimeUs }}
    >
      {(canvas) => <Placement {...props} canvas={canvas} />}
    </Picture>
  );
}

function Placement({ data, select, run, canvas }: Props & { readonly canvas: Canvas }): ReactNode {
  const members = data.nodes.flatMap(({ isExtra }, index) => (isExtra ? [] : index));
  const left = canvas.isNarrow ? 58 : 80;
  const columnWidth = (canvas.width - left) / members.length;
  const queues = run.requests?.queues ?? [];
  const footHeight = queues.length > 0 ? QUEUE_HEIGHT : 6;
  const grid: Grid = {
    xOf: (node) => left + (members.indexOf(node) + 0.5) * columnWidth,
    columnWidth,
    rowHeight: Math.min(44, (canvas.height - HEAD_HEIGHT - footHeight) / Math.max(1, data.agents.length)),
    height: canvas.height,
  };
  return (
    <>
      {members.map((index) => {
        const { name = "" } = data.nodes[index] ?? {};
        return (
          <Control key={name} label={`Inspect ${name}`} onPress={() => select(name)}>
            <NodeColumn
              {...{ name, grid }}
              x={grid.xOf(index)}
              state={stateOf(data, index)}
              load={loadOf(data, index)}
            />
          </Control>
        );
      })}
      <g pointerEvents="none">
        {members.map((index) => (
          <NodeQueue key={index} queue={queues[index]} x={grid.xOf(index)} grid={grid} />
        ))}
        {data.agents.map((agent, row) => (
          <AgentRow
            key={agent.name}
            {...{ agent, data, grid }}
            y={HEAD_HEIGHT + (row + 0.5) * grid.rowHeight}
          />
        ))}
      </g>
    </>
  );
}

function isRunning({ status, node }: PictureAgent, data: ClusterPictureData): boolean {
  return status === "running" && data.nodes[node]?.status === "up";
}

function loadOf(data: ClusterPictureData, index: number): string {
  const running = data.agents.filter((agent) => agent.node === index && isRunning(agent, data)).length;
  const stale = data.agents.filter(({ staleCopies }) => staleCopies.includes(index)).length;
  return running === 0 && stale > 0 ? `${stale} stale` : counted(running, "agent");
}

const NODE_LOOKS: Readonly<Record<string, readonly [Tone, Fill]>> = {
  crashed: ["bad", "tint"],
  paused: ["warning", "tint"],
  "cut off": ["warning", "tint"],
  "old leader": ["warning", "tint"],
  leader: ["accent", "tint"],
};

interface NodeColumnProps {
  readonly name: string;
  readonly state: string;
  readonly load: string;
  readonly x: number;
  readonly grid: Grid;
}

function NodeColumn({ name, state, load, x, grid }: NodeColumnProps): ReactNode {
  const [tone, fill] = NODE_LOOKS[state] ?? ["quiet", "plain"];
  const width = grid.columnWidth - Math.min(8, grid.columnWidth / 10);
  const line = (text: string, y: number, size: number, textTone?: Tone): ReactNode => {
    const fitted = Math.min(size, (width - 2) / (0.56 * text.length));
    return fitted < 8.5 ? null : (
      <Label at={{ x: width / 2, y }} size={fitted} tone={textTone} isBold={y < 20 || textTone !== undefined}>
        {text}
      </Label>
    );
  };
  return (
    <Box
      at={{ x: x - width / 2, y: 1 }}
      height={grid.height - 2}
      radius={Math.min(8, width / 4)}
      {...{ width, tone, fill }}
    >
      {line(name, 14, 14)}
      {line(state, 31, 12, state in NODE_LOOKS ? tone : undefined)}
      {line(load, 48, 12)}
    </Box>
  );
}

function NodeQueue({
  queue,
  x,
  grid,
}: Pick<NodeColumnProps, "x" | "grid"> & { readonly queue: PictureQueue | null | undefined }): ReactNode {
  if (!queue) return null;
  const { waiting, capacity, computing, failedShare } = queue;
  const [width, tone] = [0.8 * grid.columnWidth, failedShare > 0 ? "bad" : "neutral"] as const;
  return (
    <>
      <Gauge
        at={{ x: x - width / 2, y: grid.height - 44 }}
        height={8}
        share={waiting / Math.max(1, capacity - computing)}
        {...{ width, tone }}
      />
      {width < 36
        ? null
        : [width < 70 ? String(waiting) : counted(waiting, "request"), "waiting"].map((text, line) => (
            <Label key={text} at={{ x, y: grid.height - 26 + 14 * line }} size={11} tone={tone}>
              {text}
            </Label>
          ))}
    </>
  );
}

interface AgentRowProps {
  readonly agent: PictureAgent;
  readonly data: ClusterPictureData;
  readonly grid: Grid;
  readonly y: number;
}

function AgentRow({ agent, data, grid, y }: AgentRowProps): ReactNode {
  const { name, node, home, status, staleCopies } = agent;
  const radius = Math.min(16, 0.46 * grid.rowHeight, 0.4 * grid.columnWidth);
  const hasText = grid.rowHeight >= 12;
  const runs = isRunning(agent, data);
  const at = (index: number, dx = 0) => ({ x: grid.xOf(index) + dx, y });
  const towards = Math.sign(node - home) * (radius + 3);
  // The arrow keeps the side that faces the other column.
  const remark = (index: number, other: number, text: string, tone: Tone): ReactNode =>
    hasText && grid.columnWidth >= ROOMY_COLUMN ? (
      <Label
        at={at(index, (other > index ? -1 : 1) * (radius + 4))}
        anchor={other > index ? "end" : "start"}
        size={11}
        tone={tone}
        isBold
      >
        {text}
      </Label>
    ) : null;
  return (
    <>
      {hasText ? (
        <Label at={{ x: 0, y }} anchor="start" size={Math.min(12, grid.rowHeight - 2)}>
          {name}
        </Label>
      ) : null}
      {node === home ? null : (
        <Link from={at(home, towards)} to={at(node, -towards)} tone="accent" hasArrow={radius > 5} />
      )}
      {node === home || staleCopies.includes(home) ? null : (
        <AgentShape at={at(home)} radius={radius} tone="neutral" fill="dashed" />
      )}
      <AgentShape
        at={at(node)}
        radius={radius}
        tone={runs ? "accent" : "neutral"}
        fill={!runs ? "dashed" : node === home ? "tint" : "solid"}
      />
      {runs
        ? remark(node, home, node === home ? "running" : "moved", node === home ? "neutral" : "accent")
        : remark(node, home, status === "running" ? "stopped" : status, "warning")}
      {staleCopies.map((index) => (
        <g key={index}>
          <AgentShape at={at(index)} radius={radius} tone="warning" fill="solid" />
          {remark(index, node, "fenced", "warning")}
        </g>
      ))}
    </>
  );
}
