/** The Consensus page as a figure, with the parameter `picture = log`. Without it, an embed shows the whole page. */

import type { ReactNode } from "react";
import type { TopicInput, TopicOutcome, TopicParts } from "../../../web/picture/contract.ts";
import { type LegendEntry, Picture } from "../../../web/picture/picture.tsx";
import { Box, Label, NodeShape } from "../../../web/picture/shapes.tsx";
import type { Tone } from "../../../web/picture/tone.ts";
import { counted, shortened } from "../../../web/widgets/words.ts";
import type { DecisionLog, LogColumn, LogServer } from "../view/consensus-assigns.ts";
import { crashAction } from "./consensus-actions.ts";
import { cardsOf, violatesRaft } from "./consensus-cards.ts";
import { storedShare } from "./consensus-table.tsx";

const HEAD_HEIGHT = 66;
const ROWS = { height: 250, eachMax: 32 } as const;
const CHARACTER_WIDTH = 7;

const CELLS = {
  decision: { tone: "vote", fill: "tint" },
  "other entries": { tone: "neutral", fill: "pale" },
  "not committed": { tone: "neutral", fill: "dashed" },
} as const;

const LEGEND: readonly LegendEntry[] = Object.entries(CELLS).map(([text, look]) => ({
  text,
  mark: <Box at={{ x: -9, y: -7 }} width={18} height={14} radius={3} {...look} />,
}));

const TONES: Readonly<Partial<Record<LogServer["status"], Tone>>> = {
  leader: "accent",
  follower: "neutral",
  crashed: "bad",
};

function kindOf({ isCommitted, isFolded }: LogColumn): keyof typeof CELLS {
  if (!isCommitted) return "not committed";
  return isFolded ? "other entries" : "decision";
}

function LogGrid({ log, width }: { readonly log: DecisionLog; readonly width: number }): ReactNode {
  const { columns, servers } = log;
  const left = Math.max(172, 0.36 * width);
  const pitch = (width - left - 10) / servers.length;
  const rowHeight = Math.min(ROWS.eachMax, ROWS.height / columns.length);
  return (
    <>
      {servers.map(({ name, status }, place) => {
        const [x, tone] = [left + (place + 0.5) * pitch, TONES[status] ?? "warning"];
        return (
          <NodeShape key={name} at={{ x, y: HEAD_HEIGHT / 2 }} radius={14} tone={tone} fill="pale">
            <Label at={{ x: 0, y: 0 }}>{name}</Label>
            {status !== "follower" && (
              // A status can be wider than its column, so neighbours take opposite sides.
              <Label at={{ x: 0, y: place % 2 === 0 ? 23 : -23 }} tone={tone}>
                {status}
              </Label>
            )}
          </NodeShape>
        );
      })}
      {columns.map((column, row) => (
        <g key={column.from} transform={`translate(0 ${HEAD_HEIGHT + row * rowHeight})`}>
          <Label at={{ x: 2, y: rowHeight / 2 }} anchor="start" tone={column.isFolded ? "quiet" : undefined}>
            {shortened(column.label, Math.floor(left / CHARACTER_WIDTH))}
          </Label>
          {servers.map((server, place) => (
            <Box
              key={server.name}
              at={{ x: left + place * pitch + 2, y: 2 }}
              width={storedShare(column, server) * (pitch - 4)}
              height={rowHeight - 4}
              radius={4}
              {...CELLS[kindOf(column)]}
            />
          ))}
        </g>
      ))}
    </>
  );
}

function entryText(column: LogColumn, { servers }: DecisionLog): string {
  const copies = servers.filter((server) => storedShare(column, server) === 1).length;
  return `“${column.label}” is on ${counted(copies, "node")}, and is ${column.isCommitted ? "" : "not "}committed.`;
}

function outcomeOf(log: DecisionLog, isViolated: boolean): TopicOutcome {
  if (log.story === null && log.leader !== null) {
    const newest = log.columns.findLast(({ proposal }) => proposal !== null);
    return { tone: "neutral", text: newest ? entryText(newest, log) : `${log.leader} is the leader.` };
  }
  const cards = cardsOf(log, isViolated);
  const last = cards.at(-1)?.tone;
  return {
    tone: last === "problem" ? "bad" : last === "good" || last === "warning" ? last : "pending",
    text: cards.map(({ title }) => title).join(" "),
  };
}

export function topicOf(input: TopicInput<"decision-log">): TopicParts | null {
  const { assigns, params, run, plan, playing, drawTimeUs } = input;
  const { log } = assigns;
  if (params["picture"] !== "log" || log === null) return null;
  const { label, inputs } = crashAction(log);
  const press = (): void => plan(inputs.map(({ atUs, action }) => ({ atUs: run.nowUs + 1 + atUs, action })));
  const height = HEAD_HEIGHT + ROWS.height;
  return {
    outcome: outcomeOf(log, violatesRaft(run)),
    action: { label, onPress: inputs.length === 0 ? undefined : press, leavesClock: true },
    picture: (
      <Picture
        label="Raft log"
        description={log.columns.map((column) => entryText(column, log)).join(" ")}
        legend={LEGEND}
        wide={{ width: 720, height }}
        narrow={{ width: 350, height }}
        {...{ playing, drawTimeUs }}
      >
        {({ width }) => <LogGrid {...{ log, width }} />}
      </Picture>
    ),
  };
}
