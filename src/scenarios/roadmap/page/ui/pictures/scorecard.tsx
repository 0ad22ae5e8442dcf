/** Each metric after each phase, beside its target. The phase that first meets a target has the solid cell. */

import type { ReactNode } from "react";
import { Label } from "#dashboard/parts/picture/shapes.tsx";
import type { MetricId, Story } from "../../../index.ts";
import { countMet, describeTarget, formatMetric, METRIC_TITLES, SCORECARD } from "../wording.ts";
import type { Size } from "./parts.tsx";

/** What each phase is about. The first column is the platform before any. */
const SUBJECTS = ["three debts", "stability", "performance", "tasks and tests", "coordination"];
const GAP = 5;

const nameStage = (stage: number): string => (stage === 0 ? "Start" : `Phase ${stage}`);

export function describeScorecard({ metrics }: Story): string {
  return SCORECARD.map((id) => {
    const cells = metrics[id].cells.map(
      ({ value, met }, stage) =>
        `${nameStage(stage)}: ${formatMetric(id, value)}, ${met ? "met" : "not met"}`,
    );
    return `${METRIC_TITLES[id][0]}, target ${describeTarget(id, metrics[id])}. ${cells.join("; ")}.`;
  }).join(" ");
}

export function ScorecardDrawing({ story, width, height }: Size & { readonly story: Story }): ReactNode {
  // Without room for two columns of text, a metric's title stands above its cells.
  const isStacked = width < 860;
  const [edge, top] = isStacked ? [8, 34] : [16, 50];
  const left = isStacked ? edge : Math.max(420, width * 0.4);
  const [column, pitch] = [
    (width - edge - left + GAP) / SUBJECTS.length,
    (height - top - 34) / SCORECARD.length,
  ];
  const centreOf = (stage: number): number => left + column * (stage + 0.5) - GAP / 2;
  const titleHeight = isStacked ? 38 : 0;
  return (
    <>
      {isStacked ? null : (
        <Label at={{ x: left - 62, y: top - 24 }} size={14} isBold>
          Target
        </Label>
      )}
      {SUBJECTS.map((subject, stage) => (
        <g key={subject}>
          <Label at={{ x: centreOf(stage), y: 20 }} size={14} isBold>
            {nameStage(stage)}
          </Label>
          {isStacked ? null : (
            <Label at={{ x: centreOf(stage), y: 37 }} tone="quiet">
              {subject}
            </Label>
          )}
          <Label at={{ x: centreOf(stage), y: height - 20 }} size={15} isBold>
            {`${countMet(story, stage)} of ${SCORECARD.length}`}
          </Label>
        </g>
      ))}
      {isStacked ? null : (
        <Label at={{ x: edge, y: height - 20 }} anchor="start" size={15} isBold>
          Targets met
        </Label>
      )}
      {SCORECARD.map((id, row) => {
        const [target, middle] = [describeTarget(id, story.metrics[id]), (pitch - GAP) / 2];
        return (
          <g key={id} transform={`translate(0 ${top + row * pitch})`}>
            <Label at={{ x: edge, y: isStacked ? 11 : middle }} anchor="start" size={isStacked ? 14 : 15}>
              {METRIC_TITLES[id][0]}
            </Label>
            <Label
              at={isStacked ? { x: edge, y: 27 } : { x: left - 62, y: middle }}
              anchor={isStacked ? "start" : "middle"}
              size={isStacked ? 13 : 14}
              tone="neutral"
            >
              {isStacked ? `Target: ${target}` : target}
            </Label>
            <g transform={`translate(${left} ${titleHeight})`}>
              <Cells {...{ story, id, column }} height={pitch - GAP - titleHeight} />
            </g>
          </g>
        );
      })}
    </>
  );
}

interface CellsProps {
  readonly story: Story;
  readonly id: MetricId;
  readonly column: number;
  readonly height: number;
}

function Cells({ story, id, column, height }: CellsProps): ReactNode {
  const { cells } = story.metrics[id];
  return cells.map(({ value, met }, stage) => {
    const isReached = met && cells[stage - 1]?.met === false;
    return (
      <g
        key={nameStage(stage)}
        className="roadmap-cell"
        data-state={isReached ? "reached" : met ? "met" : "missed"}
      >
        <rect x={stage * column} width={column - GAP} height={height} rx={7} />
        <Label
          at={{ x: (stage + 0.5) * column - GAP / 2, y: height / 2 }}
          size={column < 100 ? 13 : 17}
          isBold={isReached}
        >
          {`${isReached ? "✓ " : ""}${formatMetric(id, value)}`}
        </Label>
      </g>
    );
  });
}
