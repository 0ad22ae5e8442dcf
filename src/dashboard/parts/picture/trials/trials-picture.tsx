/** Where a study has looked, in its first two parameters, beside the trials of each worker over time. */

import type { ReactNode } from "react";
import type { StudyData, TrialData } from "#analysis/trials/study-data.ts";
import { counted, shortened } from "../../widgets/words.ts";
import { TimeAxis } from "../axes.tsx";
import type { Point } from "../geometry.ts";
import { Link } from "../links.tsx";
import { Panel } from "../panel.tsx";
import { type Canvas, type LegendEntry, Picture, type PictureProps } from "../picture.tsx";
import { Badge, Box, Label, NodeShape } from "../shapes.tsx";

export function valueText(value: number | string | boolean | null | undefined): string {
  return typeof value === "number" ? String(Number(value.toPrecision(4))) : String(value ?? "–");
}

const ORIGIN = { x: 0, y: 0 };
const LEGEND: readonly LegendEntry[] = [
  {
    mark: <NodeShape at={ORIGIN} radius={4} tone="accent" fill="solid" />,
    text: "trial among the best quarter",
  },
  { mark: <NodeShape at={ORIGIN} radius={4} tone="neutral" fill="tint" />, text: "worse trial" },
  { mark: <NodeShape at={ORIGIN} radius={6} tone="accent" fill="dashed" />, text: "running" },
  { mark: <Badge at={ORIGIN} sign="cross" radius={7} />, text: "failed" },
  { mark: <Badge at={ORIGIN} sign="tick" radius={7} />, text: "best" },
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly study: StudyData | null;
  readonly nowUs: number;
}

interface PartProps {
  readonly study: StudyData;
  /** The numbers of the best quarter of the trials. */
  readonly good: ReadonlySet<number>;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

export function TrialsPicture({ study, nowUs, ...frame }: Props): ReactNode {
  const draw = ({ isNarrow }: Canvas): ReactNode => {
    if (study === null) return null;
    const sign = study.direction === "minimize" ? 1 : -1;
    const ranked = study.trials
      .filter(({ value }) => value !== null)
      .sort((a, b) => sign * ((a.value ?? 0) - (b.value ?? 0)));
    const good = new Set(ranked.slice(0, Math.ceil(ranked.length / 4)).map(({ number }) => number));
    const size = isNarrow ? { width: 358, height: 216 } : { width: 352, height: 286 };
    return (
      <>
        <Label at={{ x: 2, y: 10 }} anchor="start" isBold>
          {shortened(goalText(study), isNarrow ? 44 : 82)}
        </Label>
        <Space {...{ study, good }} at={{ x: 1, y: 25 }} height={size.height} width={isNarrow ? 358 : 302} />
        <Workers {...{ study, good, nowUs }} at={isNarrow ? { x: 1, y: 247 } : { x: 311, y: 25 }} {...size} />
      </>
    );
  };
  return (
    <Picture
      label="Trials"
      legend={LEGEND}
      wide={{ width: 664, height: 312 }}
      narrow={{ width: 360, height: 464 }}
      {...frame}
    >
      {draw}
    </Picture>
  );
}

function goalText({ id, direction, parameters }: StudyData): string {
  return `Goal: ${direction === "minimize" ? "minimise" : "maximise"} the function ${id}(${parameters.join(", ")})`;
}

function lookOf({ state, number }: TrialData, good: PartProps["good"]) {
  if (state === "running") return { tone: "accent", fill: "dashed" } as const;
  if (state === "fail") return { tone: "bad", fill: "solid" } as const;
  return good.has(number)
    ? ({ tone: "accent", fill: "solid" } as const)
    : ({ tone: "neutral", fill: "tint" } as const);
}

function Space({ study, good, ...area }: PartProps): ReactNode {
  const { parameters, trials, trialsMax, sampler } = study;
  const [left, right, top, bottom] = [30, area.width - 16, 52, area.height - 30];
  const placeOf = ({ place, number }: TrialData): Point => ({
    x: left + (right - left) * (place[0] ?? 0),
    y: bottom - (bottom - top) * (place[1] ?? number / trialsMax),
  });
  const best = trials[study.best ?? -1];
  const rule =
    sampler === "random" ? "The sampler guesses blindly" : "The sampler learns from earlier trials";
  return (
    <Panel
      {...area}
      title="Search space"
      verdict={{
        text: best
          ? `${study.direction === "minimize" ? "lowest" : "highest"} value: ${valueText(best.value)}`
          : "",
        tone: "good",
      }}
    >
      <Label at={{ x: 10, y: 33 }} anchor="start" tone="neutral">
        {parameters.length > 2 ? `2 of ${parameters.length} parameters` : rule}
      </Label>
      <Box
        at={{ x: left - 6, y: top - 6 }}
        width={right - left + 12}
        height={bottom - top + 12}
        radius={3}
        tone="quiet"
      />
      <Label at={{ x: (left + right) / 2, y: bottom + 18 }} tone="neutral">
        {`${shortened(parameters[0] ?? "", 24)} →`}
      </Label>
      <g transform={`translate(13 ${(top + bottom) / 2}) rotate(-90)`}>
        <Label at={ORIGIN} tone="neutral">
          {`${shortened(parameters[1] ?? "trial", 20)} →`}
        </Label>
      </g>
      {trials
        .toSorted((a, b) => Number(a.state === "fail") - Number(b.state === "fail"))
        .map((trial) =>
          trial.state === "fail" ? (
            <Badge key={trial.number} at={placeOf(trial)} sign="cross" radius={7} />
          ) : (
            <NodeShape
              key={trial.number}
              at={placeOf(trial)}
              radius={trial.state === "running" ? 6 : 3}
              {...lookOf(trial, good)}
            />
          ),
        )}
      {best && <Badge at={placeOf(best)} sign="tick" radius={8} />}
    </Panel>
  );
}

const WINDOW_US = 15_000_000;

function Workers({ study: { trials }, good, nowUs, ...area }: PartProps & Pick<Props, "nowUs">): ReactNode {
  const workers = [...new Set(trials.map(({ worker }) => worker))].sort((a, b) =>
    a.localeCompare(b, "en", { numeric: true }),
  );
  const endOf = ({ endedUs }: TrialData): number => endedUs ?? nowUs;
  const fromUs = Math.max(0, ...trials.map((trial) => endOf(trial) - WINDOW_US));
  const [left, right, top, bottom] = [68, area.width - 12, 30, area.height - 24];
  const laneHeight = (bottom - top) / Math.max(1, workers.length);
  const height = Math.min(24, 0.6 * laneHeight);
  const xOf = (us: number): number => left + ((right - left) * Math.max(0, us - fromUs)) / WINDOW_US;
  const yOf = (worker: string): number => top + (workers.indexOf(worker) + 0.5) * laneHeight;
  const shown = trials.filter((trial) => endOf(trial) >= fromUs);
  const failed = trials.filter(({ state }) => state === "fail");
  const lost = shown.findLast(({ state, isInfeasible }) => state === "fail" && !isInfeasible);
  const retry = shown.find(({ retryOf }) => retryOf === lost?.number);
  const running = trials.filter(({ state }) => state === "running").length;
  // The outcome sentence counts the complete trials too.
  const complete = counted(trials.filter(({ state }) => state === "complete").length, "trial");
  const text = `${complete} done${failed.length > 0 ? `, ${failed.length} failed` : running > 0 ? `, ${running} running` : ""}`;
  return (
    <Panel {...area} title="Workers" verdict={{ text, tone: failed.length > 0 ? "warning" : "neutral" }}>
      {workers.map((worker) => (
        <Label
          key={worker}
          at={{ x: left - 5, y: yOf(worker) }}
          anchor="end"
          size={Math.min(12, laneHeight)}
          tone="neutral"
        >
          {worker}
        </Label>
      ))}
      {shown.map((trial) => (
        <Box
          key={trial.number}
          at={{ x: xOf(trial.beganUs) + 1, y: yOf(trial.worker) - height / 2 }}
          width={Math.max(1, xOf(endOf(trial)) - xOf(trial.beganUs) - 2.5)}
          height={height}
          radius={2}
          {...lookOf(trial, good)}
          {...(trial === retry && trial.state === "complete" && { tone: "good", fill: "solid" })}
        />
      ))}
      {lost && <Loss {...{ lost, retry, left, right, height, xOf, yOf }} nowUs={nowUs} />}
      <TimeAxis
        {...{ left, right }}
        y={bottom}
        fromS={fromUs / 1_000_000}
        toS={(fromUs + WINDOW_US) / 1_000_000}
      />
    </Panel>
  );
}

interface LossProps extends Pick<Props, "nowUs"> {
  readonly lost: TrialData;
  readonly retry: TrialData | undefined;
  readonly left: number;
  readonly right: number;
  /** Of a trial's block. */
  readonly height: number;
  readonly xOf: (us: number) => number;
  readonly yOf: (worker: string) => number;
}

/** Marks the newest trial whose worker exited, and the one that tries its point again. */
function Loss({ lost, retry, left, right, height, nowUs, xOf, yOf }: LossProps): ReactNode {
  const end = { x: xOf(lost.endedUs ?? nowUs), y: yOf(lost.worker) };
  const note = (y: number, text: string, tone: "bad" | "good"): ReactNode => (
    <Label at={{ x: Math.min(right - 96, Math.max(left + 60, end.x)), y }} tone={tone} isBold>
      {text}
    </Label>
  );
  return (
    <>
      {retry && retry.worker !== lost.worker && (
        <Link from={end} to={{ x: xOf(retry.beganUs), y: yOf(retry.worker) }} tone="good" hasArrow />
      )}
      <Badge at={{ x: end.x - 3, y: end.y - height / 2 + 3 }} sign="cross" radius={7} />
      {note(end.y - height / 2 - 12, `worker exited: trial ${lost.number} lost`, "bad")}
      {retry && note(yOf(retry.worker) + height / 2 + 10, "the same point, tried again", "good")}
    </>
  );
}
