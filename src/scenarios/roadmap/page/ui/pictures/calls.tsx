/** A lane for the server that hangs, and one for each agent with its tasks, its messages and the time that it is blocked. */

import type { ReactNode } from "react";
import { Lifeline } from "#dashboard/parts/picture/lifeline.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { AgentShape, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { timeScale } from "#dashboard/parts/picture/time-lanes.tsx";
import type { CallsFacts } from "../../../index.ts";
import { isBlockedByHang } from "../wording.ts";
import { Axis, type DrawingProps, Hang, Life, NARROW_WIDTH, Note, numberAgent, Tag } from "./parts.tsx";

const KINDS = {
  call: { tone: "bad", text: "call, and wait" },
  cast: { tone: "good", text: "cast, and go on" },
} as const;

export function CallsDrawing({ facts, width, height }: DrawingProps<CallsFacts>): ReactNode {
  const { agents, hang } = facts;
  const isNarrow = width < NARROW_WIDTH;
  const [edge, tagWidth] = isNarrow ? [8, 88] : [16, 104];
  const [left, right] = [edge + tagWidth + 10, width - edge - 4];
  const xOf = timeScale(facts, left, right);
  const [server, axis] = [height * 0.11, height * 0.97 - 20];
  const pitch = (axis - server - 40) / agents.length;
  const yOf = (index: number): number => server + 37 + (index + 0.5) * pitch;
  const messages = agents.flatMap((agent, index) => agent.messages.map((one) => ({ ...one, y: yOf(index) })));
  const last = messages.toSorted((a, b) => a.atUs - b.atUs).at(-1);
  const [hangLeft, hangRight] = [xOf(hang.fromUs), xOf(hang.toUs)];
  return (
    <>
      <rect
        className="roadmap-hang"
        x={hangLeft}
        y={server}
        width={hangRight - hangLeft}
        height={axis - server}
      />
      <Tag at={{ x: edge, y: server }} width={tagWidth} tone="accent">
        event store
      </Tag>
      <Life {...{ left, right }} y={server} />
      <Hang left={hangLeft} right={hangRight} y={server} text="hangs" />
      {messages.map(({ atUs, kind, y }) => (
        <Link
          key={`${y} ${atUs}`}
          from={{ x: xOf(atUs), y }}
          to={{ x: xOf(atUs), y: server + 16 }}
          tone={KINDS[kind].tone}
          hasArrow
        />
      ))}
      {last && (
        <Note at={{ x: xOf(last.atUs) + 9, y: server + 28 }} anchor="start" tone={KINDS[last.kind].tone}>
          {KINDS[last.kind].text}
        </Note>
      )}
      <Label at={{ x: left - 48, y: yOf(0) }} anchor="end" tone="quiet">
        agents
      </Label>
      {agents.map((agent, index) => (
        <g key={agent.name} transform={`translate(0 ${yOf(index)})`}>
          <AgentLane {...{ facts, agent, left, right, pitch }} />
        </g>
      ))}
      <circle className="picture-dot" data-tone="accent" cx={edge + 6} cy={axis + 11} r={6} />
      <Label at={{ x: edge + 17, y: axis + 11 }} anchor="start" tone="quiet">
        task done
      </Label>
      <Axis {...facts} {...{ left, right }} y={axis} />
    </>
  );
}

interface AgentLaneProps {
  readonly facts: CallsFacts;
  readonly agent: CallsFacts["agents"][number];
  readonly left: number;
  readonly right: number;
  /** The distance between two lanes. */
  readonly pitch: number;
}

function AgentLane({ facts, agent, left, right, pitch }: AgentLaneProps): ReactNode {
  const xOf = timeScale(facts, left, right);
  return (
    <>
      <AgentShape
        at={{ x: left - 26, y: 0 }}
        radius={Math.min(19, pitch / 2 - 1)}
        tone={isBlockedByHang(facts, agent) ? "bad" : "accent"}
      >
        <Label at={{ x: 0, y: 0 }} isBold>
          {numberAgent(agent.name)}
        </Label>
      </AgentShape>
      <Lifeline from={{ x: left, y: 0 }} to={{ x: right, y: 0 }} life="first" width={2} />
      {agent.waits.map(({ fromUs, toUs }) => (
        <Blocked key={fromUs} left={xOf(fromUs)} width={xOf(toUs) - xOf(fromUs)} />
      ))}
      {agent.tasksUs.map((atUs) => (
        <circle key={atUs} className="picture-dot" data-tone="accent" cx={xOf(atUs)} r={7} />
      ))}
    </>
  );
}

function Blocked({ left, width }: { readonly left: number; readonly width: number }): ReactNode {
  return (
    <Box at={{ x: left, y: -11 }} width={width} height={22} radius={5} tone="bad" fill="solid">
      {width < 70 ? null : (
        <Label at={{ x: width - 13, y: 11 }} anchor="end" isBold>
          blocked
        </Label>
      )}
    </Box>
  );
}
