/** Two counters, step by step from left to right: the last counts before a crash, and what a restart makes of them. */

import type { ReactNode } from "react";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Lifeline } from "#dashboard/parts/picture/lifeline.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Panel, Pill, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import type { WorkerLife } from "../model/lives.ts";
import { CRASHED, NEW_PROCESS } from "./legend.tsx";

/** By node. The second has room for its supervisor above the line. */
const PANELS = [
  { y: 1, height: 86 },
  { y: 93, height: 122 },
] as const;
const HEIGHT = 216;
const COUNTS_SHOWN = 3;

interface Counter {
  readonly isSupervised: boolean;
  /** The process that crashed last. */
  readonly crashed: WorkerLife | undefined;
  readonly running: WorkerLife | undefined;
}

function counterOn(node: number, all: readonly WorkerLife[]): Counter {
  const lives = all.filter((life) => life.node === node);
  return {
    isSupervised: lives[0]?.isSupervised ?? node === 1,
    crashed: lives.findLast(({ toUs }) => toUs !== null),
    running: lives.find(({ toUs }) => toUs === null),
  };
}

function verdictOf({ crashed, running }: Counter): Verdict {
  if (crashed === undefined) return { text: `has counted to ${running?.count ?? 0}`, tone: "neutral" };
  if (running === undefined) return { text: `crashed at ${crashed.count}, stays down`, tone: "bad" };
  return { text: `crashed at ${crashed.count}, back from 0`, tone: "good" };
}

function outcomeOf(counters: readonly Counter[]): TopicOutcome {
  const isBack = counters.some(({ crashed, running }) => crashed && running);
  const isDown = counters.some(({ crashed, running }) => crashed && !running);
  const back = "The supervised counter is back, but it starts again from 0.";
  const down = "Nothing has restarted the other, so it stays down.";
  if (isBack) return { tone: isDown ? "warning" : "good", text: isDown ? `${back} ${down}` : back };
  if (isDown)
    return { tone: "bad", text: "A counter crashed and stays down, because nothing has restarted it." };
  return { tone: "neutral", text: "Two processes count the seconds. Each keeps its count in its own state." };
}

interface CountsProps {
  readonly life: WorkerLife;
  readonly left: number;
  readonly right: number;
  readonly y: number;
  readonly isNew: boolean;
}

/** The process, and a dot for each of its latest counts. A new process is drawn with the count that it started from. */
function Counts({ life, left, right, y, isNew }: CountsProps): ReactNode {
  const count = life.count ?? 0;
  const skipped = Math.max(0, count - COUNTS_SHOWN);
  const xOf = (value: number): number =>
    left + 8 + ((right - left - 8) * (value - skipped)) / (COUNTS_SHOWN + 0.8);
  const tone = isNew ? "good" : "accent";
  const counts = Array.from({ length: count - skipped }, (_, index) => skipped + index + 1);
  return (
    <>
      <Lifeline
        from={{ x: left, y }}
        to={{ x: life.toUs === null ? xOf(count) : right, y }}
        life={isNew ? "new" : "first"}
      />
      <NodeShape at={{ x: left, y }} radius={15} tone={tone} fill={isNew ? "solid" : "tint"}>
        <Label at={{ x: 0, y: 0 }} isBold>
          {isNew ? 0 : skipped}
        </Label>
      </NodeShape>
      {counts.map((value) => (
        <NodeShape key={value} at={{ x: xOf(value), y }} radius={4} tone={tone} fill="solid">
          <Label at={{ x: 0, y: 17 }} tone={tone} isBold>
            {isNew && skipped > 0 && value === skipped + 1 ? `…${value}` : value}
          </Label>
        </NodeShape>
      ))}
    </>
  );
}

function Story({
  counter,
  y,
  canvas,
}: {
  readonly counter: Counter;
  readonly y: number;
  readonly canvas: Canvas;
}): ReactNode {
  const { crashed, running } = counter;
  const { width, isNarrow } = canvas;
  const [left, crashX, newX] = isNarrow ? [24, 128, 232] : [40, 270, 450];
  const first = crashed ?? running;
  const hasRoom = counter.isSupervised && y > 60;
  const [middle, top] = [(crashX + newX) / 2, y - 44];
  return (
    <>
      {first === undefined ? null : <Counts life={first} left={left} right={crashX} y={y} isNew={false} />}
      {hasRoom ? <Pill at={{ x: middle, y: top }} width={84} text="supervisor" /> : null}
      {hasRoom && !crashed && running ? (
        <>
          <Link from={{ x: left + 9, y: y - 12 }} to={{ x: middle - 42, y: top }} bend={8} />
          <Label at={{ x: middle - 50, y: top - 10 }} anchor="end" size={12} tone="neutral">
            linked
          </Label>
        </>
      ) : null}
      {hasRoom && crashed && running ? (
        <>
          <Link
            from={{ x: crashX, y }}
            to={{ x: middle - (isNarrow ? 30 : 43), y: top + (isNarrow ? 14 : 0) }}
            bend={isNarrow ? 0 : 12}
            tone="bad"
            hasArrow
          />
          <Link
            from={{ x: middle + 43, y: top }}
            to={{ x: newX, y: y - 17 }}
            bend={isNarrow ? 3 : 10}
            tone="good"
            hasArrow
          />
          <Label at={{ x: crashX - 2, y: y - 28 }} anchor="end" size={12} tone="bad">
            exit signal
          </Label>
          <Label at={{ x: newX + 6, y: y - 32 }} anchor="start" size={12} tone="good">
            restart
          </Label>
        </>
      ) : null}
      {crashed && !running ? (
        <Lifeline from={{ x: crashX, y }} to={{ x: width - 14, y }} life="down" />
      ) : null}
      {crashed && running ? <Counts life={running} left={newX} right={width - 8} y={y} isNew /> : null}
      {crashed ? <Badge at={{ x: crashX, y }} sign="cross" radius={12} /> : null}
    </>
  );
}

export function countersTopic(lives: readonly WorkerLife[], input: TopicInput<"restarts">): TopicParts {
  const { act, playing, drawTimeUs } = input;
  const counters = PANELS.map((_, node) => counterOn(node, lives));
  const pids = counters.flatMap(({ running }) => running?.pid ?? []);
  const crash = (): void => {
    for (const target of pids) act({ kind: "kill_process", target, reason: "crash" });
  };
  const titleOf = ({ isSupervised }: Counter): string => (isSupervised ? "Supervised" : "On its own");
  const draw = (canvas: Canvas): ReactNode =>
    PANELS.map(({ y, height }, node) => {
      const counter = counters[node] as Counter;
      return (
        <Panel
          key={y}
          at={{ x: 1, y }}
          width={canvas.width - 2}
          height={height}
          title={titleOf(counter)}
          verdict={verdictOf(counter)}
        >
          <Story {...{ counter, canvas }} y={height - 34} />
        </Panel>
      );
    });
  return {
    outcome: { ...outcomeOf(counters), isSteady: true },
    action: {
      label: pids.length === 1 ? "Crash it again" : "Crash both",
      onPress: pids.length > 0 ? crash : undefined,
    },
    picture: (
      <Picture
        label="Two counters"
        description={counters.map((counter) => `${titleOf(counter)}: ${verdictOf(counter).text}.`).join(" ")}
        legend={[CRASHED, NEW_PROCESS]}
        wide={{ width: 720, height: HEIGHT }}
        narrow={{ width: 360, height: HEIGHT }}
        {...{ playing, drawTimeUs }}
      >
        {draw}
      </Picture>
    ),
  };
}
