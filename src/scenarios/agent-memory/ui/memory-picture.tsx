/** The team's memory, the decision that one lookup led to, and what memory saves against two baselines. */

import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import { Bars } from "#dashboard/parts/picture/bars.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { type LegendEntry, Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import { scoreText } from "#dashboard/parts/picture/score.ts";
import { Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import type { Arm } from "../jobs.ts";
import { RADIUS } from "../model/vector-store.ts";
import type { MemoryData } from "../view/memory-view.ts";
import { hasGained } from "../view/trial-points.ts";
import { type Comparison, nextArms } from "./comparison.ts";
import { changeOf } from "./details.ts";
import { type Lookup, outcomeOf } from "./outcome.ts";
import { QUERY, TrialMark, TrialRows } from "./trial-rows.tsx";

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: MemoryData;
  readonly lookup: Lookup | undefined;
  readonly comparison: Comparison | undefined;
  readonly chosen: number | undefined;
  readonly onChoose: (change: number | undefined) => void;
}

interface Area {
  readonly at: Point;
  readonly width: number;
  readonly isNarrow: boolean;
}

const ORIGIN = { x: 0, y: 0 };
const LEGEND: readonly LegendEntry[] = [
  { mark: <TrialMark at={ORIGIN} hasGained radius={7} />, text: "helped, in a trial or a vote" },
  { mark: <TrialMark at={ORIGIN} hasGained={false} radius={7} />, text: "no gain" },
  { mark: QUERY, text: "the next trial" },
  { mark: <NodeShape at={ORIGIN} radius={8} tone="accent" />, text: "similar to it" },
  { mark: null, text: "Click a row to follow its lookups.", isHint: true },
];

export function MemoryPicture({ data, lookup, comparison, chosen, onChoose, ...clock }: Props): ReactNode {
  const description = `The memory holds ${pluralize(data.summary.entries, "entry", "entries")}. ${outcomeOf(data, lookup, undefined).text}`;
  return (
    <Picture
      label="Remembered trials"
      description={description}
      legend={LEGEND}
      wide={{ width: 960, height: 360 }}
      narrow={{ width: 360, height: 460 }}
      {...clock}
    >
      {({ isNarrow }) => {
        const [x, width] = isNarrow ? [2, 356] : [608, 350];
        return (
          <>
            <TrialRows
              points={data.points}
              {...{ lookup, chosen, onChoose }}
              width={isNarrow ? 360 : 572}
              height={isNarrow ? 208 : 360}
              card={{ x, y: 100 }}
            />
            <Decision {...{ data, lookup, width, isNarrow }} at={{ x, y: isNarrow ? 212 : 2 }} />
            <Savings {...{ data, comparison, width, isNarrow }} at={{ x, y: isNarrow ? 338 : 206 }} />
          </>
        );
      }}
    </Picture>
  );
}

function Decision({ data, lookup, at, width, isNarrow }: Area & Pick<Props, "data" | "lookup">): ReactNode {
  const [row, size] = isNarrow ? [19.5, 11.5] : [31, 13];
  const height = 6 * row + 2;
  const yOf = (index: number): number => 1 + (index + 0.5) * row;
  if (lookup === undefined)
    return (
      <Box {...{ at, width, height }} fill="dashed" tone="quiet">
        <Label at={{ x: width / 2, y: height / 2 }} tone="quiet">
          {data.usesMemory ? "No query yet" : "These agents have no memory to ask"}
        </Label>
      </Box>
    );
  const { agent, situation, neighbours, isSkipped } = lookup;
  const similar = neighbours.filter(({ distance }) => distance <= RADIUS).map(({ entry }) => entry);
  const verdict = isSkipped
    ? "Skipped: no similar trial helped"
    : similar.some(hasGained)
      ? "Run: a similar trial helped"
      : "Run: too few similar trials";
  return (
    <Box {...{ at, width, height }} tone="accent">
      <g transform={`translate(18 ${yOf(0)}) scale(0.8)`}>{QUERY}</g>
      <Label at={{ x: 34, y: yOf(0) }} anchor="start" size={size} isBold>
        {agent}: try {changeOf(situation)}?
      </Label>
      <Label at={{ x: 12, y: yOf(1) }} anchor="start" size={size - 1} tone="neutral">
        {neighbours.length === 0 ? "Its memory was empty" : "The nearest trials in its memory"}
      </Label>
      {neighbours.map(({ entry, distance }, i) => (
        <g key={entry.id}>
          <TrialMark at={{ x: 18, y: yOf(2 + i) }} hasGained={hasGained(entry)} radius={7} />
          <Label
            at={{ x: 34, y: yOf(2 + i) }}
            anchor="start"
            size={size}
            tone={distance > RADIUS ? "quiet" : undefined}
          >
            {entry.id.startsWith("agent_") ? entry.id.split("/")[0] : "imported"}:{" "}
            {hasGained(entry) ? "helped" : entry.gain < -entry.margin ? "made it worse" : "no gain"}
          </Label>
          <Label at={{ x: width - 12, y: yOf(2 + i) }} anchor="end" size={size - 1} tone="neutral">
            {distance > RADIUS ? "not similar" : "similar"}
          </Label>
        </g>
      ))}
      <Label
        at={{ x: 12, y: yOf(5) }}
        anchor="start"
        size={size + 1}
        tone={isSkipped ? "accent" : undefined}
        isBold
      >
        {verdict}
      </Label>
    </Box>
  );
}

function Savings({
  data,
  comparison,
  at,
  width,
  isNarrow,
}: Area & Pick<Props, "data" | "comparison">): ReactNode {
  const area = { at, width, rowHeight: isNarrow ? 33 : 44 };
  const { trialsRun, trialsSkipped } = data.summary;
  if (comparison === undefined) {
    const barOf = (label: string, count: number) => ({
      label,
      value: `${count}`,
      share: count / Math.max(1, trialsRun, trialsSkipped),
    });
    return (
      <Bars
        {...area}
        title="This run so far"
        bars={[barOf("Trials run", trialsRun), { ...barOf("Trials skipped", trialsSkipped), tone: "accent" }]}
      />
    );
  }
  const { withMemory, withoutMemory, stoppedEarly, seconds, problem } = comparison;
  const resultOf = ({ trials, accuracy }: Arm): string =>
    `${pluralize(trials, "trial")}, ${scoreText(accuracy, data.isRegression)}${data.isRegression ? "" : " correct"}`;
  const barOf = (label: string, arm: Arm | undefined) => ({
    label,
    value: arm === undefined ? (problem === null ? "computing…" : "–") : resultOf(arm),
    share: (arm?.trials ?? 0) / Math.max(1, withMemory?.trials ?? 0, withoutMemory?.trials ?? 0),
  });
  const hasThird = stoppedEarly !== undefined || nextArms(comparison).length > 0;
  return (
    <Bars
      {...area}
      title={`Trials needed in a replay of the first ${seconds} s`}
      bars={[
        barOf("No memory", withoutMemory),
        { ...barOf("With memory", withMemory), tone: "accent" },
        ...(hasThird ? [barOf("No memory, stopped early", stoppedEarly)] : []),
      ]}
    />
  );
}
