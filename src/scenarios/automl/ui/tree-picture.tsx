/** The family tree of the selected pipelines, coloured by score, above the comparison with random search. */

import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import { Bars } from "#dashboard/parts/picture/bars.tsx";
import { Control } from "#dashboard/parts/picture/control.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { scoreText } from "#dashboard/parts/picture/score.ts";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { PipelinesData } from "../view/pipelines-view.ts";
import { type Block, blocksOf, parentOf, pathToBest, sourceOf, stepsOf } from "./family-tree.ts";
import { standingOf } from "./outcome.ts";

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: PipelinesData;
  /** Undefined once the search cannot go on. */
  readonly onVary: ((round: number) => void) | undefined;
}

interface DrawingProps extends Pick<Props, "data" | "onVary"> {
  readonly canvas: Canvas;
}

const swatch = (opacity: number): ReactNode => (
  <rect
    className="picture-arrow"
    data-tone="accent"
    x={-9}
    y={-7}
    width={18}
    height={14}
    rx={3}
    opacity={opacity}
  />
);
/** No tick, because the best of the agents may still lose to random search. */
const BEST = (
  <path
    className="picture-dot"
    data-tone="accent"
    d="M0-10l3 6.5 7 .8-5.2 4.8 1.4 7L0 5.6-6.2 9.1l1.4-7L-10-2.7l7-.8z"
  />
);
const LANE_GAP = 14;
const OPACITY = { lowest: 0.05, highest: 0.45 } as const;

const LEGEND: readonly LegendEntry[] = [
  { mark: swatch(OPACITY.highest), text: "more blue: higher score" },
  {
    mark: <Box at={{ x: -10, y: -6 }} width={20} height={12} radius={3} fill="solid" />,
    text: "changed step",
  },
  {
    mark: <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} tone="good" width={3} />,
    text: "path to the best",
  },
  { mark: BEST, text: "the agents' best" },
];

function describe(data: PipelinesData): string {
  const steps = pathToBest(data).map(
    (one) =>
      `round ${one.round}, ${stepsOf(one, undefined)
        .map(({ text }) => text)
        .join(", ")}: ${scoreText(one.score ?? 0, data.search.metric === "r2")}`,
  );
  return steps.length === 0
    ? "No pipeline has been trained yet."
    : `The path to the best pipeline: ${steps.join("; ")}.`;
}

export function TreePicture({ data, onVary, ...clock }: Props): ReactNode {
  const hint =
    onVary === undefined
      ? []
      : [{ mark: null, text: "Click a pipeline to have the agents vary it.", isHint: true }];
  return (
    <Picture
      label="Family tree of pipelines"
      description={describe(data)}
      legend={[...LEGEND, ...hint]}
      wide={{ width: 960, height: 376 }}
      narrow={{ width: 360, height: 484 }}
      {...clock}
    >
      {(canvas) => (
        <>
          <Tree {...{ data, onVary, canvas }} />
          <Comparison {...{ data, canvas }} />
        </>
      )}
    </Picture>
  );
}

function Tree({ data, onVary, canvas: { isNarrow } }: DrawingProps): ReactNode {
  const blocks = blocksOf(data, isNarrow ? 4 : 6);
  const isRegression = data.search.metric === "r2";
  const generations = Math.max(4, ...blocks.map(({ generation }) => generation + 1));
  const lanes = [...new Set(blocks.map(({ lane }) => lane))].sort();
  const size = isNarrow
    ? { width: 109, height: 76 }
    : { width: [196, 142][generations - 4] ?? 122, height: [176, 136][lanes.length - 1] ?? 86 };
  const top = 176 - (lanes.length * (size.height + LANE_GAP)) / 2;
  const cornerOf = ({ generation, lane }: Block): Point =>
    isNarrow
      ? { x: 2 + lane * (size.width + LANE_GAP), y: 20 + generation * 96 }
      : {
          x: 2 + (generation * (956 - size.width)) / (generations - 1),
          y: top + lanes.indexOf(lane) * (size.height + LANE_GAP),
        };
  const portOf = (block: Block, other: Block): Point => {
    const { x, y } = cornerOf(block);
    const isBeside = other.generation === block.generation;
    const side = Number(isBeside ? other.lane > block.lane : other.generation > block.generation);
    return isNarrow !== isBeside
      ? { x: x + size.width / 2, y: y + side * size.height }
      : { x: x + side * size.width, y: y + size.height / 2 };
  };
  const hidden = data.selected.length - blocks.length;
  const title = isNarrow
    ? "Each round's best pipeline"
    : "Each block is the pipeline that won a round: scaler, features, model and its settings";
  return (
    <>
      <Label at={{ x: 2, y: 8 }} anchor="start" isBold>
        {title}
        {hidden > 0 ? ` (${hidden} not shown)` : ""}
      </Label>
      {blocks.map((block) => {
        const parent = sourceOf(blocks, block);
        if (parent === undefined) return null;
        const [from, to] = [portOf(parent, block), portOf(block, parent)];
        const gain = ((block.score ?? 0) - (parent.score ?? 0)) * (isRegression ? 1 : 100);
        return <Descent key={block.round} {...{ from, to, block, gain, isNarrow, isRegression }} />;
      })}
      {blocks.map((block) => {
        const hasArrow = sourceOf(blocks, block) !== undefined;
        const shape = (
          <PipelineBlock key={block.round} {...{ data, block, hasArrow }} at={cornerOf(block)} {...size} />
        );
        if (onVary === undefined || block.score === null) return shape;
        return (
          <Control
            key={block.round}
            label={`Vary the pipeline of round ${block.round}`}
            onPress={() => onVary(block.round)}
          >
            {shape}
          </Control>
        );
      })}
    </>
  );
}

interface BlockProps {
  readonly data: PipelinesData;
  readonly block: Block;
  /** Without one, the block names its parent. */
  readonly hasArrow: boolean;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

/** By rank, because good pipelines differ by tenths of a point and poor ones by tens. */
function opacityOf({ selected }: PipelinesData, score: number): number {
  const scores = [...new Set(selected.flatMap((one) => one.score ?? []))];
  const rank = scores.filter((other) => other < score).length / Math.max(1, scores.length - 1);
  return OPACITY.lowest + rank * (OPACITY.highest - OPACITY.lowest);
}

function PipelineBlock({ data, block, hasArrow, at, width, height }: BlockProps): ReactNode {
  const { round, parentRound, score } = block;
  const isBest = round === data.search.best?.round && data.selected.length > 1;
  const rowHeight = (height - 6) / 5;
  const size = height < 80 ? 10.5 : 12;
  const full = score === null ? "training" : scoreText(score, data.search.metric === "r2");
  // A narrow block has no room for the metric's name beside the round.
  const text = width > 130 ? full : full.replace("R² ", "");
  return (
    <Box
      {...{ at, width, height }}
      tone={block.isOnPath ? "good" : "neutral"}
      fill={score === null ? "dashed" : "plain"}
    >
      {score === null ? null : (
        <rect
          className="picture-arrow"
          data-tone="accent"
          {...{ width, height }}
          rx={8}
          opacity={opacityOf(data, score)}
        />
      )}
      <Label at={{ x: 7, y: 2 + rowHeight / 2 }} anchor="start" size={size} isBold={isBest}>
        {hasArrow || parentRound === null ? `round ${round}` : `${round}, from ${parentRound}`}
      </Label>
      {isBest ? <g transform={`translate(${width - 4} -3)`}>{BEST}</g> : null}
      <Label at={{ x: width - 7, y: 2 + rowHeight / 2 }} anchor="end" size={size + 1} isBold>
        {text}
      </Label>
      {stepsOf(block, parentOf(data.selected, block), width > 190 ? 29 : 20).map(
        ({ text: step, isChanged }, i) => (
          <Box
            key={step}
            at={{ x: 4, y: 3 + rowHeight * (i + 1) }}
            width={width - 8}
            height={rowHeight - 2}
            radius={4}
            tone={isChanged ? "neutral" : "quiet"}
            fill={isChanged ? "solid" : "plain"}
          >
            <Label
              at={{ x: width / 2 - 4, y: rowHeight / 2 - 1 }}
              size={width > 130 ? size : Math.min(size, 11)}
            >
              {step}
            </Label>
          </Box>
        ),
      )}
    </Box>
  );
}

const VERDICTS = {
  [-1]: ["Random search is ahead", "warning"],
  0: ["A tie: the gap is within the sampling error", "neutral"],
  1: ["The agents are ahead", "good"],
} as const;

const PIPELINE_CHARS_MAX = 48;

/** A pipeline that is too long loses its hyperparameters, and then the steps before its model. */
function briefly(pipeline: string): string {
  const steps = pipeline.replace(/ \(.*\)$/, "");
  return [pipeline, steps].find(({ length }) => length <= PIPELINE_CHARS_MAX) ?? steps.replace(/.* → /, "");
}

function Comparison({ data: { search }, canvas }: Omit<DrawingProps, "onVary">): ReactNode {
  const { best, randomSearch: random, testScore, rows, metric } = search;
  if (best === null) return null;
  const { width, height, isNarrow } = canvas;
  const standing = standingOf(search);
  const barOf = (label: string, score: number) => ({
    label,
    share: score,
    value: scoreText(score, metric === "r2"),
  });
  const where = testScore === null ? `${rows.validation} validation rows` : `${rows.test} unseen test rows`;
  const [verdict, tone] = VERDICTS[standing?.lead ?? 0];
  const found = isNarrow || random === undefined ? "" : `: ${briefly(random.pipeline)}`;
  return (
    <>
      <Bars
        at={{ x: 2, y: height - (isNarrow ? 70 : 56) }}
        width={width - 4}
        columns={2}
        title={`${isNarrow ? "" : "Best on "}${where}${random === undefined ? "" : `, ${pluralize(random.fits, "evaluation")} each`}`}
        bars={[
          {
            ...barOf(
              isNarrow ? "Agents' search" : "Agents' search, one step at a time",
              testScore ?? best.validationScore,
            ),
            tone: "accent",
          },
          ...(standing ? [barOf(`Random search${found}`, standing.other)] : []),
        ]}
      />
      {standing && (
        <Label at={{ x: width - 2, y: height - (isNarrow ? 8 : 48) }} anchor="end" tone={tone} isBold>
          {verdict}
        </Label>
      )}
    </>
  );
}

interface DescentProps {
  readonly from: Point;
  readonly to: Point;
  readonly block: Block;
  readonly gain: number;
  readonly isNarrow: boolean;
  readonly isRegression: boolean;
}

function Descent({ from, to, block, gain, isNarrow, isRegression }: DescentProps): ReactNode {
  return (
    <g>
      <Link
        {...{ from, to }}
        tone={block.isOnPath ? "good" : "quiet"}
        width={block.isOnPath ? 3 : 1.5}
        hasArrow
      />
      {block.isOnPath && Math.hypot(to.x - from.x, to.y - from.y) > LANE_GAP ? (
        <Label
          at={{
            x: (from.x + to.x) / 2 + (isNarrow ? 28 : 0),
            y: (from.y + to.y) / 2 - (isNarrow ? 0 : 15),
          }}
          size={12}
          tone="good"
          isBold
        >
          {gain < 0 ? "−" : "+"}
          {Math.abs(gain).toFixed(isRegression ? 2 : 1)}
        </Label>
      ) : null}
    </g>
  );
}
