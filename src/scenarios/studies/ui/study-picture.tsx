/** The learning curve of each trial up to where it was pruned, above how many trials ran each step. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import { ValueAxis } from "#dashboard/parts/picture/axes.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Link, Polyline } from "#dashboard/parts/picture/links.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import type { StudyRow, TrialRow } from "../view/study-assigns.ts";
import { parameterText, rankedTrials, valueText } from "./study-messages.ts";
import { bestOf, type StepCount, stepCounts, totalOf } from "./study-outcome.ts";

const ORIGIN = { x: 0, y: 0 };
const LEGEND: readonly LegendEntry[] = [
  { mark: <Link from={{ x: -9, y: 4 }} to={{ x: 9, y: -4 }} tone="accent" />, text: "one trial" },
  { mark: <NodeShape at={ORIGIN} radius={4} tone="accent" fill="solid" />, text: "still training" },
  { mark: <Badge at={ORIGIN} sign="cross" tone="neutral" radius={7} />, text: "pruned: stopped early" },
  {
    mark: <Box at={{ x: -8, y: -6 }} width={16} height={12} radius={2} tone="good" fill="dashed" />,
    text: "training saved",
  },
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly study: StudyRow;
  /** The number of a trial to highlight. */
  readonly picked: number | null;
}

const [LEFT, TOP, BARS_HEIGHT] = [44, 66, 44];

const RULES: Readonly<Record<string, string>> = {
  none: "No pruning: every trial trains to the end",
  median: "A trial stops if it falls below the median of earlier ones",
  successive_halving: "A trial stops if it is in the worse half of those so far",
};

export function StudyPicture({ study, picked, ...frame }: Props): ReactNode {
  const counts = stepCounts(study);
  const draw = ({ width, height, isNarrow }: Canvas): ReactNode => {
    const [right, bottom] = [width - 14, height - BARS_HEIGHT - 52];
    const xOf = (step: number): number => LEFT + ((right - LEFT) * step) / study.measurementsMax;
    const placeOf = (error: number, index: number): Point => ({
      x: xOf(index + 1),
      y: TOP + error * (bottom - TOP),
    });
    return (
      <>
        <Label at={{ x: 2, y: 9 }} anchor="start" size={isNarrow ? 12 : 13} isBold={!isNarrow}>
          {RULES[study.pruner]}
        </Label>
        <Label at={{ x: 2, y: TOP - 16 }} anchor="start" size={11} tone="quiet">
          accuracy
        </Label>
        <ValueAxis left={LEFT} top={TOP} texts={["0%", "100%"]} {...{ right, bottom }} />
        {counts.map(({ pruned }, index) => {
          const x = xOf(index + 1);
          return pruned === 0 ? null : (
            <g key={x}>
              <Link from={{ x, y: TOP - 8 }} to={{ x, y: bottom }} tone="neutral" width={1} isDashed />
              <Label at={{ x, y: TOP - 16 }} size={12} isBold>
                {isNarrow ? `−${pruned}` : `${pruned} pruned`}
              </Label>
            </g>
          );
        })}
        <Curves {...{ study, picked, placeOf, right, isNarrow }} />
        <Steps y={bottom + 26} {...{ counts, xOf }} />
      </>
    );
  };
  return (
    <Picture
      label="Learning curves"
      legend={LEGEND}
      wide={{ width: 720, height: 330 }}
      narrow={{ width: 360, height: 400 }}
      {...frame}
    >
      {draw}
    </Picture>
  );
}

interface CurvesProps extends Pick<Props, "study" | "picked"> {
  readonly placeOf: (error: number, index: number) => Point;
  readonly right: number;
  readonly isNarrow: boolean;
}

/** A finished trial with more error looks like a mistake of the pruner, so the picture says why it was spared. */
const POOR_ERROR = 0.3;
/** So few trials are no fair sample to compare with. */
const EARLY_TRIALS = 6;

function Curves({ study, picked, placeOf, right, isNarrow }: CurvesProps): ReactNode {
  const best = bestOf(study);
  const trials = Object.values(study.trials).filter(({ curve }) => curve.length > 0);
  const endOf = ({ curve }: TrialRow): Point => placeOf(curve.at(-1) ?? 1, curve.length - 1);
  const chosen = trials.find(({ number }) => number === picked);
  const spared = rankedTrials(study).findLast(
    ({ state, number }) => state === "complete" && number <= EARLY_TRIALS,
  );
  const settings = study.order
    .slice(0, isNarrow ? 1 : 2)
    .map((name, i) => `${parameterText(name)} ${valueText(best?.values[i])}`);
  return (
    <>
      <g opacity={0.6}>
        {trials.map(({ number, curve, state }) => (
          <Polyline
            key={number}
            points={curve.map(placeOf)}
            tone={state === "pruned" ? "neutral" : "accent"}
            width={1.25}
          />
        ))}
      </g>
      {chosen && <Polyline points={chosen.curve.map(placeOf)} tone="vote" width={3} />}
      {trials.map((trial) => {
        const { number, state } = trial;
        if (state === "running")
          return <NodeShape key={number} at={endOf(trial)} radius={3.5} tone="accent" fill="solid" />;
        if (state === "pruned")
          return <Badge key={number} at={endOf(trial)} sign="cross" tone="neutral" radius={6} />;
        return state === "fail" ? <Badge key={number} at={endOf(trial)} sign="alert" radius={6} /> : null;
      })}
      {spared && spared.error > POOR_ERROR && study.pruner !== "none" && (
        <Label at={{ x: right, y: endOf(spared).y - 12 }} anchor="end" size={12} tone="neutral" isBold>
          {isNarrow ? "early, so few rivals" : `trial ${spared.number} came early, with few rivals`}
        </Label>
      )}
      {best && (
        <>
          <Polyline points={best.curve.map(placeOf)} tone="good" width={3} />
          <Badge at={endOf(best)} sign="tick" radius={8} />
          <Label at={{ x: right + 10, y: 29 }} anchor="end" tone="good" isBold>
            {`best: ${percentText(1 - best.error)}, ${settings.join(", ")}`}
          </Label>
        </>
      )}
    </>
  );
}

interface StepsProps {
  readonly counts: readonly StepCount[];
  readonly y: number;
  readonly xOf: (step: number) => number;
}

function Steps({ counts, y, xOf }: StepsProps): ReactNode {
  const [ran, saved] = [totalOf(counts, "ran"), totalOf(counts, "saved")];
  const unit = BARS_HEIGHT / Math.max(1, ...counts.map((one) => one.ran + one.saved));
  const [width, baseY] = [xOf(1) - xOf(0) - 4, y + BARS_HEIGHT];
  return (
    <>
      <Label at={{ x: xOf(0), y: y - 11 }} anchor="start" size={12} isBold>
        {`${ran} steps trained`}
      </Label>
      <Label
        at={{ x: xOf(counts.length), y: y - 11 }}
        anchor="end"
        size={12}
        isBold
        tone={saved > 0 ? "good" : "neutral"}
      >
        {saved > 0 ? `${saved} steps never run` : "none saved"}
      </Label>
      <Label at={{ x: 2, y: baseY - 8 }} anchor="start" size={11} tone="quiet">
        trials
      </Label>
      <Label at={{ x: 2, y: baseY + 12 }} anchor="start" size={11} tone="quiet">
        step
      </Label>
      {counts.map((one, index) => {
        const x = xOf(index) + 2;
        return (
          <g key={x}>
            {one.saved > 0 && (
              <Box
                at={{ x, y: baseY - unit * (one.ran + one.saved) }}
                width={width}
                height={unit * one.saved}
                radius={2}
                tone="good"
                fill="dashed"
              />
            )}
            <Box
              at={{ x, y: baseY - unit * one.ran }}
              width={width}
              height={unit * one.ran}
              radius={2}
              tone="accent"
              fill="tint"
            >
              <Label at={{ x: width / 2, y: unit * one.ran < 13 ? -8 : (unit * one.ran) / 2 }} size={11}>
                {one.ran || ""}
              </Label>
            </Box>
            <Label at={{ x: xOf(index + 1), y: baseY + 12 }} size={11} tone="quiet">
              {index + 1}
            </Label>
          </g>
        );
      })}
    </>
  );
}
