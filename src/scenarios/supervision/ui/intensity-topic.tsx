/** Root, supervisor and worker on a time axis: each crash is counted, and one too many goes up the tree. */

import type { ReactNode } from "react";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import type { TopicAction, TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Lifeline } from "#dashboard/parts/picture/lifeline.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Pill } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import { FAULTY } from "../model/faulty.ts";
import type { LetItCrashParameters } from "../scenarios/let-it-crash.ts";
import type { Crash, Intensity } from "../view/read-intensity.ts";
import { CRASHED } from "./legend.tsx";

const HEIGHT = 262;
const ROWS = { root: 40, supervisor: 124, worker: 196 } as const;
const AXIS_Y = 242;
const SPAN_US = 7_000_000;
/** Bad jobs come once a second, so no more of them fit into the supervisor's period. */
const JOBS_MAX = 6;

const arrow = (tone: "bad" | "good"): ReactNode => (
  <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} tone={tone} hasArrow />
);

const LEGEND: readonly LegendEntry[] = [
  CRASHED,
  { mark: arrow("bad"), text: "exit signal" },
  { mark: arrow("good"), text: "restart" },
  { mark: <Lifeline from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} life="new" />, text: "new process" },
  { mark: <NodeShape at={{ x: 0, y: 0 }} radius={8} tone="warning" fill="tint" />, text: "crashes counted" },
];

function outcomeOf(data: Intensity): TopicOutcome {
  const { limit, periodS, crashes, exit, isRootRunning, isSupervisorRunning } = data;
  const last = crashes.at(-1);
  const times = `The worker crashed ${counted(last?.counted ?? 0, "time")} within ${periodS} s`;
  if (exit !== null) {
    const cause = exit.hasGivenUp ? `${times}, so its supervisor gave up` : "The supervisor crashed";
    if (!isRootRunning) return { tone: "bad", text: `${cause}, and root is down too.` };
    if (isSupervisorRunning)
      return { tone: "warning", text: `${cause}, and root restarted the whole branch.` };
    return { tone: "bad", text: `${cause}. It is a temporary child, which root does not restart.` };
  }
  if (!isRootRunning) return { tone: "neutral", text: "No supervisor is running." };
  if (last === undefined)
    return {
      tone: "neutral",
      text: `The supervisor restarts its worker, but at most ${counted(limit, "time")} in ${periodS} s.`,
    };
  return {
    tone: "good",
    text: `${times} and is back: that was restart ${last.counted} of the ${limit} allowed.`,
  };
}

/** The time on show. It stays with the latest crashes, and zooms in on a fast crash loop. */
function spanOf({ crashes, exit }: Intensity, nowUs: number): readonly [fromUs: number, toUs: number] {
  const firstUs = crashes[0]?.atUs ?? exit?.atUs;
  if (firstUs === undefined) return [Math.max(0, nowUs - SPAN_US), Math.max(nowUs, SPAN_US)];
  const tookUs = (crashes.at(-1)?.atUs ?? firstUs) - firstUs;
  const isFast = crashes.length > 1 && tookUs / (crashes.length - 1) < SPAN_US / 10;
  const spanUs = isFast ? 2 * tookUs : Math.max(SPAN_US, 1.5 * tookUs);
  const fromUs = Math.max(0, firstUs - spanUs / 7);
  return [fromUs, fromUs + spanUs];
}

interface RestartProps {
  readonly x: number;
  readonly child: number;
  readonly parent: number;
  readonly isRestarted: boolean;
}

/** A restart takes microseconds. It is drawn this far after the exit, so that both arrows show. */
const RESTART_OFFSET = 20;

function ExitAndRestart({ x, child, parent, isRestarted }: RestartProps): ReactNode {
  return (
    <>
      <Link from={{ x, y: child }} to={{ x, y: parent + 13 }} tone="bad" hasArrow />
      {isRestarted ? (
        <Link
          from={{ x: x + 6, y: parent + 10 }}
          to={{ x: x + RESTART_OFFSET, y: child - 4 }}
          tone="good"
          hasArrow
        />
      ) : null}
    </>
  );
}

function Count({
  x,
  crash,
  isOver,
}: {
  readonly x: number;
  readonly crash: Crash;
  readonly isOver: boolean;
}): ReactNode {
  return (
    <>
      <ExitAndRestart x={x} child={ROWS.worker} parent={ROWS.supervisor} isRestarted={!isOver} />
      <Badge at={{ x, y: ROWS.worker }} sign="cross" />
      <NodeShape
        at={{ x, y: ROWS.supervisor }}
        radius={12}
        tone={isOver ? "bad" : "warning"}
        fill={isOver ? "solid" : "tint"}
      >
        <Label at={{ x: 0, y: 0 }} size={crash.counted > 99 ? 10 : 13} isBold>
          {crash.counted}
        </Label>
      </NodeShape>
    </>
  );
}

interface LifeProps {
  readonly y: number;
  readonly left: number;
  readonly right: number;
  /** Where it exited. */
  readonly exits: readonly number[];
  readonly isRunning: boolean;
}

function Life({ y, left, right, exits, isRunning }: LifeProps): ReactNode {
  return [left, ...exits].map((start, index) => {
    const isDown = index === exits.length && !isRunning;
    const from = index === 0 || isDown ? start : start + RESTART_OFFSET - 3;
    const life = isDown ? "down" : index === 0 ? "first" : "new";
    return (
      <Lifeline
        key={`${start} ${life}`}
        from={{ x: from, y }}
        to={{ x: Math.max(from, exits[index] ?? right), y }}
        life={life}
      />
    );
  });
}

function Escalation({
  data,
  x,
  width,
}: {
  readonly data: Intensity;
  readonly x: number;
  readonly width: number;
}): ReactNode {
  const { exit, isRootRunning, isSupervisorRunning: isRestarted } = data;
  const answer = isRestarted ? "root restarts the whole branch" : "root leaves this branch down";
  return (
    <>
      <ExitAndRestart x={x} child={ROWS.supervisor - 10} parent={ROWS.root - 8} isRestarted={isRestarted} />
      {isRestarted ? (
        <Link
          from={{ x: x + RESTART_OFFSET, y: ROWS.supervisor }}
          to={{ x: x + RESTART_OFFSET, y: ROWS.worker - 4 }}
          tone="good"
          hasArrow
        />
      ) : null}
      {exit?.hasGivenUp ? null : <Badge at={{ x, y: ROWS.supervisor }} sign="cross" />}
      <Label at={{ x: x - 8, y: 66 }} anchor="end" tone="bad" isBold>
        {exit?.hasGivenUp ? "gives up and exits" : "crashed"}
      </Label>
      <Label
        at={{ x: Math.min(x + 150, width - 2), y: 18 }}
        anchor="end"
        tone={isRestarted ? "good" : "bad"}
        isBold
      >
        {isRootRunning ? answer : "root is down too"}
      </Label>
    </>
  );
}

function Branch({
  data,
  nowUs,
  canvas,
}: {
  readonly data: Intensity;
  readonly nowUs: number;
  readonly canvas: Canvas;
}): ReactNode {
  const { limit, periodS, crashes, exit } = data;
  const pill = canvas.isNarrow ? 82 : 104;
  const [left, right] = [pill + 8, canvas.width - 4];
  const [fromUs, toUs] = spanOf(data, nowUs);
  const xOf = (us: number): number =>
    left + ((right - left) * (Math.min(us, toUs) - fromUs)) / (toUs - fromUs);
  const xs = crashes.map(({ atUs }) => xOf(atUs));
  const exits = exit === null ? [] : [xOf(exit.atUs)];
  const line = { left, right: xOf(nowUs), isRunning: data.isSupervisorRunning };
  const notesX = Math.max(left, (xs[0] ?? left) - 16);
  return (
    <>
      <Link from={{ x: pill / 2, y: ROWS.root }} to={{ x: pill / 2, y: ROWS.worker }} />
      {Object.entries(ROWS).map(([name, y]) => (
        <Pill
          key={name}
          at={{ x: pill / 2 + 1, y }}
          width={pill}
          text={name}
          {...(name === "worker" && { tone: "accent", fill: "tint" })}
        />
      ))}
      <Label at={{ x: notesX, y: 98 }} anchor="start" size={canvas.isNarrow ? 11 : 12}>
        {`limit: ${counted(limit, "restart")} in ${periodS} s`}
      </Label>
      <Label at={{ x: notesX, y: 220 }} anchor="start" size={12} isBold>
        {`${counted(crashes.at(-1)?.counted ?? 0, "crash", "crashes")} within ${periodS} s`}
      </Label>
      <Life {...line} y={ROWS.root} exits={data.isRootRunning ? [] : exits} isRunning={data.isRootRunning} />
      <Life {...line} y={ROWS.supervisor} exits={exits} />
      <Life {...line} y={ROWS.worker} exits={xs.length > 0 ? xs : exits} />
      {exits.map((x) => (
        <Escalation key={x} {...{ data, x }} width={canvas.width} />
      ))}
      {crashes.map((crash) => (
        <Count key={crash.atUs} x={xOf(crash.atUs)} crash={crash} isOver={crash.counted > limit} />
      ))}
      <Link from={{ x: left, y: AXIS_Y }} to={{ x: right, y: AXIS_Y }} width={1} />
      <TimeAxis {...{ left, right }} y={AXIS_Y} fromS={fromUs / 1e6} toS={toUs / 1e6} />
    </>
  );
}

function actionOf(
  { limit, takesJobs, isRootRunning }: Intensity,
  { act, rerun, run }: TopicInput<"restarts">,
): TopicAction {
  const { crashLoop }: LetItCrashParameters = run.parameters;
  if (crashLoop) return { label: "Replay the crash loop", onPress: () => rerun({}) };
  if (!isRootRunning && run.inputs.length > 0) return { label: "Start again", onPress: () => rerun({}) };
  const count = Math.min(limit + 1, JOBS_MAX);
  const onPress = (): void => act({ kind: "send_bad_jobs", target: `n1:${FAULTY}`, count });
  return { label: `Crash the worker ${counted(count, "time")}`, onPress: takesJobs ? onPress : undefined };
}

export function intensityTopic(data: Intensity, input: TopicInput<"restarts">): TopicParts {
  const { run, playing, drawTimeUs } = input;
  const outcome = outcomeOf(data);
  return {
    outcome: { ...outcome, isSteady: true },
    action: actionOf(data, input),
    picture: (
      <Picture
        label="Restart intensity"
        description={outcome.text}
        legend={LEGEND}
        wide={{ width: 720, height: HEIGHT }}
        narrow={{ width: 360, height: HEIGHT }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Branch {...{ data, canvas }} nowUs={run.nowUs} />}
      </Picture>
    ),
  };
}
