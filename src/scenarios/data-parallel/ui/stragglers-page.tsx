/** Synchronous SGD with a straggler, and one by one the two modes that wait less. */

import type { ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { percentText } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicAction, TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Panel, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import { numberParam } from "#worker/live-view.ts";
import type { Gathering } from "../model/index.ts";
import type { StragglerParameters } from "../scenarios/straggler.ts";
import type { ModeRow, StragglersAssigns, WorkerLane } from "../view/stragglers-view.ts";
import { outcomeOf, rateText, WAITING_MIN, waitingShare } from "./outcome.ts";

const NEXT_MODES = ["Compare with a backup worker", "Compare with asynchronous SGD"];

/** All three modes run all the time. The parameter `modes` says how many of them are shown. */
export function topicOf(input: TopicInput<"stragglers">): TopicParts {
  const { run, params, setParams, rerun, playing, drawTimeUs } = input;
  const { slowWorkers: stragglers = 0, slowFactor = 1 } = run.parameters as StragglerParameters;
  // A second straggler matters only to the backup worker.
  const count = Math.max(1, Math.floor(numberParam(params, "modes", stragglers > 1 ? 2 : 1)));
  const assigns = { ...input.assigns, modes: input.assigns.modes.slice(0, count) };
  const outcome = outcomeOf(assigns.modes, run.nowUs - assigns.fromUs, slowFactor);
  const next = NEXT_MODES[count - 1];
  const action: TopicAction =
    next === undefined
      ? {
          label: stragglers === 1 ? "Slow down a second worker" : "Have one slow worker",
          onPress() {
            setParams({ ...params, modes: 2 });
            rerun({ slowWorkers: stragglers === 1 ? 2 : 1 });
          },
        }
      : { label: next, onPress: () => setParams({ ...params, modes: count + 1 }) };
  const frame = { description: outcome.text, playing, drawTimeUs };
  return { outcome, action, picture: <StragglersPicture {...frame} assigns={assigns} nowUs={run.nowUs} /> };
}

export function PageComponent(page: PageProps<"stragglers">): ReactNode {
  return (
    <Page label="Workers">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}

// One panel for each mode: a lane for each worker, in which it computes or waits, and the server's updates across them.

const TITLES: Readonly<Record<Gathering, readonly [title: string, rule: string]>> = {
  synchronous: ["Synchronous", "waits for all 8"],
  one_backup: ["Backup worker", "needs only 7 of 8"],
  asynchronous: ["Asynchronous", "waits for nobody"],
};

const UPDATE = <path className="picture-dot" data-tone="vote" d="M0-5l5 5-5 5-5-5z" />;
const SWATCH = { at: { x: -8, y: -6 }, width: 16, height: 12, radius: 2 };
const LEGEND: readonly LegendEntry[] = [
  { mark: <Box {...SWATCH} tone="accent" fill="solid" />, text: "computing a gradient" },
  { mark: <Box {...SWATCH} tone="warning" fill="tint" />, text: "waiting" },
  { mark: <Box {...SWATCH} tone="bad" fill="solid" />, text: "slow" },
  { mark: <Badge at={{ x: 0, y: 0 }} sign="cross" tone="neutral" radius={7} />, text: "gradient discarded" },
  { mark: UPDATE, text: "model updated" },
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly assigns: StragglersAssigns;
  readonly nowUs: number;
}

const GAP = 6;

function StragglersPicture({ assigns, nowUs, ...frame }: Props): ReactNode {
  const count = assigns.modes.length;
  const draw = ({ width, height, isNarrow }: Canvas): ReactNode => {
    const part = (length: number): number => (length - 2 + GAP) / count - GAP;
    const size = isNarrow
      ? { width: width - 2, height: part(height) }
      : { width: part(width), height: height - 2 };
    return assigns.modes.map((mode, index) => {
      const offset = 1 + index * (GAP + (isNarrow ? size.height : size.width));
      const at = isNarrow ? { x: 1, y: offset } : { x: offset, y: 1 };
      return <Mode key={mode.way} {...{ mode, assigns, nowUs, at }} {...size} />;
    });
  };
  return (
    <Picture label="Workers and their updates" legend={LEGEND} wide={{ width: 720, height: 290 }} {...frame}>
      {draw}
    </Picture>
  );
}

interface ModeProps extends Pick<Props, "assigns" | "nowUs"> {
  readonly mode: ModeRow;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

function verdictsOf(mode: ModeRow, elapsedUs: number): { readonly verdict: Verdict; readonly cost: Verdict } {
  const { way, updatesUs, stalenessP95 } = mode;
  const verdict = { text: `${rateText(mode, elapsedUs)} updates/s`, tone: "neutral" } as const;
  const waiting = waitingShare(mode, elapsedUs);
  if (updatesUs.length === 0) return { verdict, cost: { text: "", tone: "neutral" } };
  if (way === "asynchronous" && stalenessP95 > 0)
    return { verdict, cost: { text: `gradients ${counted(stalenessP95, "update")} old`, tone: "warning" } };
  if (waiting < WAITING_MIN)
    return { verdict: { ...verdict, tone: "good" }, cost: { text: "nobody waits", tone: "good" } };
  const text = `others wait ${percentText(waiting)} of the time`;
  return { verdict: { ...verdict, tone: "warning" }, cost: { text, tone: "warning" } };
}

function Mode({ mode, assigns, nowUs, at, width, height }: ModeProps): ReactNode {
  const { fromUs, windowUs } = assigns;
  const [name, rule] = TITLES[mode.way];
  const title = width < 300 ? name.replace("Asynchronous", "Async") : name;
  const isLow = height < 200;
  const [left, right, top, bottom] = [
    width < 300 ? 22 : 72,
    width - 12,
    isLow ? 51 : 60,
    height - (isLow ? 20 : 42),
  ];
  const xOf = (us: number): number => left + ((right - left) * (us - fromUs)) / windowUs;
  const rowHeight = (bottom - top) / mode.workers.length;
  const { verdict, cost } = verdictsOf(mode, nowUs - fromUs);
  return (
    <Panel {...{ at, width, height, title, verdict }}>
      <Label at={{ x: 10, y: 32 }} anchor="start" size={12} tone="neutral">
        {rule}
      </Label>
      <Label at={{ x: width - 10, y: 32 }} anchor="end" size={12}>
        {mode.accuracy === null ? "" : `accuracy ${percentText(mode.accuracy)}`}
      </Label>
      {mode.way === "asynchronous" ? null : <Updates {...{ mode, nowUs, top, bottom, xOf }} />}
      {mode.workers.map((lane, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a worker is its number.
        <g key={index}>
          <Label
            at={{ x: left - 6, y: top + (index + 0.5) * rowHeight }}
            anchor="end"
            size={Math.min(12, rowHeight + 1)}
            isBold={lane.isStraggler}
            tone={lane.isStraggler ? "bad" : "neutral"}
          >
            {left > 30 ? `worker ${index + 1}` : index + 1}
          </Label>
          <Lane
            y={top + (index + 0.14) * rowHeight}
            height={0.72 * rowHeight}
            isLabelled={index === 3}
            {...{ lane, xOf, fromUs, nowUs }}
          />
        </g>
      ))}
      {mode.way === "asynchronous" ? <Updates {...{ mode, nowUs, top, bottom, xOf }} /> : null}
      {(isLow ? [] : [fromUs, fromUs + windowUs]).map((us, end) => (
        <Label
          key={us}
          at={{ x: xOf(us), y: bottom + 10 }}
          anchor={end ? "end" : "start"}
          size={11}
          tone="quiet"
        >
          {formatSeconds(us / 1e6)}
        </Label>
      ))}
      <Label at={{ x: width / 2, y: height - (isLow ? 10 : 14) }} size={12} isBold tone={cost.tone}>
        {cost.text}
      </Label>
    </Panel>
  );
}

interface UpdatesProps extends Pick<ModeProps, "mode" | "nowUs"> {
  readonly top: number;
  readonly bottom: number;
  readonly xOf: (us: number) => number;
}

/** A synchronous update is a line across all workers. An asynchronous one belongs to the worker whose gradient it applies. */
function Updates({ mode: { way, workers, updatesUs }, nowUs, top, bottom, xOf }: UpdatesProps): ReactNode {
  const mark = (us: number, y: number): ReactNode => (
    <g key={`${us} ${y}`} transform={translate({ x: xOf(us), y })}>
      {UPDATE}
    </g>
  );
  if (way === "asynchronous")
    return workers.flatMap(({ batches }, index) =>
      batches.flatMap(({ toUs }) =>
        toUs < nowUs ? mark(toUs, top + ((bottom - top) * (index + 0.5)) / workers.length) : [],
      ),
    );
  return updatesUs.map((us) => (
    <g key={us}>
      <Link from={{ x: xOf(us), y: top - 4 }} to={{ x: xOf(us), y: bottom }} tone="vote" width={1} />
      {mark(us, top - 5)}
    </g>
  ));
}

interface LaneProps extends Pick<StragglersAssigns, "fromUs"> {
  readonly lane: WorkerLane;
  readonly y: number;
  readonly height: number;
  readonly nowUs: number;
  /** Its waits say how long they took. */
  readonly isLabelled: boolean;
  readonly xOf: (us: number) => number;
}

function Lane({ lane, y, height, fromUs, nowUs, isLabelled, xOf }: LaneProps): ReactNode {
  const { batches, isUp } = lane;
  const waits = [...batches, { fromUs: nowUs }].map((next, index) => ({
    fromUs: batches[index - 1]?.toUs ?? fromUs,
    toUs: next.fromUs,
  }));
  const span = (
    one: (typeof waits)[number],
    tone: "accent" | "bad" | "warning",
    word?: string,
  ): ReactNode => {
    const width = xOf(one.toUs) - xOf(one.fromUs) - 2;
    // The edges of the window cut a span, so its length there is not its duration.
    const isWhole = one.fromUs > fromUs && one.toUs < nowUs;
    const text = [`${word}${Math.round((one.toUs - one.fromUs) / 1_000)} ms`, word?.trim()].find(
      (words) => words && width > Math.max(44, 6.2 * words.length),
    );
    return width < 0.5 ? null : (
      <Box
        key={`${tone} ${one.toUs}`}
        at={{ x: xOf(one.fromUs) + 1, y }}
        radius={2}
        fill={tone === "warning" ? "tint" : "solid"}
        {...{ width, height, tone }}
      >
        {word !== undefined && text && isWhole && height >= 12 ? (
          <Label at={{ x: width / 2, y: height / 2 }} size={11} isBold={tone === "bad"}>
            {text}
          </Label>
        ) : null}
      </Box>
    );
  };
  return (
    <>
      {isUp ? waits.map((one) => span(one, "warning", isLabelled ? "waits " : undefined)) : null}
      {batches.map((one) =>
        span(
          one,
          one.isSlow ? "bad" : "accent",
          (one.isSlow || isLabelled) && xOf(nowUs) > 240 ? "" : undefined,
        ),
      )}
      {batches.map(({ toUs, isDiscarded }) =>
        isDiscarded ? (
          <Badge
            key={toUs}
            at={{ x: xOf(toUs) - 7, y: y + height / 2 }}
            sign="cross"
            tone="neutral"
            radius={Math.min(7, height / 2 + 2)}
          />
        ) : null,
      )}
    </>
  );
}
