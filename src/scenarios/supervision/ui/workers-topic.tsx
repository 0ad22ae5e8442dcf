/** The lifelines of the same workers on two nodes: without a supervisor they end, and with one they go on. */

import type { ReactNode } from "react";
import { nodeName } from "#beam/base/index.ts";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Lifeline } from "#dashboard/parts/picture/lifeline.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Panel, Pill } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Label } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { WorkerLife } from "../model/lives.ts";

const PANEL_HEIGHT = 166;
const HEIGHT = 2 * PANEL_HEIGHT + 28;
const ROW = 7;
const SPAN_US = { min: 30_000_000, max: 360_000_000 } as const;

const LEGEND: readonly LegendEntry[] = [
  ...(
    [
      ["first", "one worker's life"],
      ["new", "restarted"],
      ["down", "stays down"],
    ] as const
  ).map(([life, text]) => ({
    mark: <Lifeline from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} life={life} />,
    text,
  })),
  { mark: <Badge at={{ x: 0, y: 0 }} sign="cross" radius={6} />, text: "crashed" },
];

const KILLED: LegendEntry = {
  mark: <Badge at={{ x: 0, y: 0 }} sign="cross" radius={11} />,
  text: "crashed by you",
};

interface Team {
  readonly node: string;
  readonly isSupervised: boolean;
  /** The lives of each worker, oldest first. */
  readonly workers: readonly (readonly WorkerLife[])[];
  readonly running: readonly WorkerLife[];
  readonly restarts: number;
}

function teamOn(node: number, all: readonly WorkerLife[]): Team {
  const lives = all.filter((life) => life.node === node);
  const names = [...new Set(lives.map(({ name }) => name))].sort();
  const workers = names.map((name) => lives.filter((life) => life.name === name));
  return {
    ...{ node: nodeName(node), workers, isSupervised: lives[0]?.isSupervised ?? node === 1 },
    running: lives.filter(({ toUs }) => toUs === null),
    restarts: workers.reduce((sum, own) => sum + (own.at(-1)?.generation ?? 0), 0),
  };
}

function tallyOf({ running, workers, restarts }: Team): string {
  return `${running.length} of ${workers.length} running${restarts > 0 ? `, ${counted(restarts, "restart")}` : ""}`;
}

const hasLosses = ({ running, workers }: Team): boolean => running.length < workers.length;

/** What became of the last worker of this node that the visitor has crashed; undefined if there is none. */
function fateOf(
  { node, isSupervised, workers, running }: Team,
  killed: readonly string[],
): string | undefined {
  const pid = killed.findLast((one) => workers.some((lives) => lives.some((life) => life.pid === one)));
  const lives = workers.find((own) => own.some((life) => life.pid === pid));
  if (lives === undefined) return undefined;
  const fate = lives.at(-1)?.pid !== pid ? "was restarted" : isSupervised ? "is down" : "stays down";
  return `${isSupervised ? "With" : "Without"} a supervisor, your crashed worker on ${node} ${fate}: ${running.length} of ${workers.length} run.`;
}

function outcomeOf(teams: readonly Team[], killed: readonly string[]): TopicOutcome {
  if (!teams.some((team) => hasLosses(team) || team.restarts > 0))
    return { tone: "neutral", text: "The same workers run on both nodes, and none has crashed yet." };
  const tone = teams.some(hasLosses) ? "warning" : "good";
  const fates = teams.map((team) => fateOf(team, killed));
  if (!fates.includes(undefined)) return { tone, text: fates.join(" ") };
  const clauses = teams.map(
    (team) =>
      `${team.isSupervised ? "With" : "Without"} a supervisor, ${team.node} has ${team.running.length} of its ${team.workers.length} running${team.restarts > 0 ? `, after ${counted(team.restarts, "restart")}` : ""}.`,
  );
  return { tone, text: `Workers keep crashing. ${clauses.join(" ")}` };
}

interface RowProps {
  readonly lives: readonly WorkerLife[];
  readonly killed: readonly string[];
  readonly y: number;
  readonly fromUs: number;
  readonly nowUs: number;
  readonly xOf: (us: number) => number;
}

function Row({ lives, killed, y, fromUs, nowUs, xOf }: RowProps): ReactNode {
  const at = (us: number) => ({ x: xOf(us), y });
  const endUs = lives.at(-1)?.toUs ?? null;
  const shown = lives.filter(({ toUs }) => toUs === null || toUs >= fromUs);
  return (
    <>
      {shown.map(({ pid, generation, fromUs, toUs }) => (
        <Lifeline
          key={pid}
          from={at(fromUs)}
          to={at(toUs ?? nowUs)}
          life={generation === 0 ? "first" : "new"}
          width={4}
        />
      ))}
      {endUs === null ? null : <Lifeline from={at(endUs)} to={at(nowUs)} life="down" />}
      {shown.map(({ pid, toUs }) =>
        toUs === null || killed.includes(pid) ? null : (
          <Badge key={pid} at={at(toUs)} sign="cross" radius={5} />
        ),
      )}
    </>
  );
}

/** The visitor's crashes. They are larger than a row, so they are drawn over all rows. */
function Kills({
  team,
  killed,
  fromUs,
  xOf,
}: Pick<RowProps, "killed" | "fromUs" | "xOf"> & { readonly team: Team }): ReactNode {
  return team.workers.flatMap((lives, row) =>
    lives.map(({ pid, toUs }) =>
      toUs === null || toUs < fromUs || !killed.includes(pid) ? null : (
        <Badge key={pid} at={{ x: xOf(toUs), y: 31 + row * ROW }} sign="cross" radius={9} />
      ),
    ),
  );
}

function Teams({
  teams,
  killed,
  nowUs,
  canvas,
}: {
  readonly teams: readonly Team[];
  readonly killed: readonly string[];
  readonly nowUs: number;
  readonly canvas: Canvas;
}): ReactNode {
  const { width, isNarrow } = canvas;
  const [left, right] = [isNarrow ? 102 : 130, width - 12];
  const [fromUs, toUs] = [Math.max(0, nowUs - SPAN_US.max), Math.max(nowUs, SPAN_US.min)];
  const xOf = (us: number): number => left + ((right - left) * Math.max(0, us - fromUs)) / (toUs - fromUs);
  const owner = { x: isNarrow ? 45 : 56, y: 94 };
  return (
    <>
      {teams.map((team, index) => (
        <Panel
          key={team.node}
          at={{ x: 1, y: 1 + index * (PANEL_HEIGHT + 6) }}
          width={width - 2}
          height={PANEL_HEIGHT}
          title={`${team.node}: ${team.isSupervised ? "supervised" : "on their own"}`}
          note={isNarrow ? undefined : counted(team.workers.length, "worker")}
          verdict={{
            text: tallyOf(team),
            tone: hasLosses(team) ? "bad" : team.restarts > 0 ? "good" : "neutral",
          }}
        >
          {team.workers.map((lives, row) => (
            <g key={lives[0]?.name}>
              {team.isSupervised ? (
                <Link
                  from={{ x: owner.x + 40, y: owner.y }}
                  to={{ x: left, y: 31 + row * ROW }}
                  width={0.5}
                />
              ) : null}
              <Row {...{ lives, killed, fromUs, nowUs, xOf }} y={31 + row * ROW} />
            </g>
          ))}
          <Kills {...{ team, killed, fromUs, xOf }} />
          {team.isSupervised ? (
            <Pill at={owner} width={80} text="supervisor" />
          ) : (
            <Label at={{ ...owner, x: owner.x + 4 }} size={12} tone="neutral">
              no supervisor
            </Label>
          )}
        </Panel>
      ))}
      <TimeAxis {...{ left, right }} y={HEIGHT - 20} fromS={fromUs / 1e6} toS={toUs / 1e6} />
    </>
  );
}

export function workersTopic(lives: readonly WorkerLife[], input: TopicInput<"restarts">): TopicParts {
  const { act, run, playing, drawTimeUs } = input;
  const { killed } = input.assigns;
  const teams = [0, 1].map((node) => teamOn(node, lives));
  const victims = teams.flatMap(({ running }) => running[Math.floor(running.length / 2)] ?? []);
  const crash = (): void => {
    for (const { pid } of victims) act({ kind: "kill_process", target: pid, reason: "crash" });
  };
  const outcome = outcomeOf(teams, killed);
  return {
    outcome,
    action: {
      label: victims.length === 1 ? "Crash a worker" : "Crash a worker on each node",
      onPress: victims.length > 0 ? crash : undefined,
    },
    picture: (
      <Picture
        label="Workers with and without a supervisor"
        description={outcome.text}
        legend={killed.length > 0 ? [...LEGEND, KILLED] : LEGEND}
        wide={{ width: 720, height: HEIGHT }}
        narrow={{ width: 360, height: HEIGHT }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Teams {...{ teams, killed, canvas }} nowUs={run.nowUs} />}
      </Picture>
    ),
  };
}
