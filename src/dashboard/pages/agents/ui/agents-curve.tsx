/** The team's learning curve: the mean validation score, the range from the worst agent to the best, and what changed when. */

import { memo, type ReactNode } from "react";
import type { Metric } from "#ml/learning/index.ts";
import type { AgentsAdditions } from "#worker/assigns/agents.ts";
import { pathOf, type Scales } from "../../../parts/charts/light-plot.tsx";
import { CHAR_WIDTH_PX } from "../../../parts/charts/ticks.ts";
import { useBaselines } from "../../../parts/report/use-baselines.ts";
import { ClearLabel, LinePlot, type PlotLine } from "../../shared/ui/line-plot.tsx";
import { METRICS } from "../../shared/view/messages.ts";
import type { LearningCurve } from "../view/assigns.ts";

interface AgentsCurveProps {
  readonly curve: LearningCurve;
  readonly metric: Metric;
  readonly added: AgentsAdditions["curve"];
}

type Marks = NonNullable<NonNullable<AgentsAdditions["curve"]>["marks"]>;

export const AgentsCurve = memo(function AgentsCurve({ curve, metric, added }: AgentsCurveProps): ReactNode {
  const { points, spanS, changesS } = curve;
  const { name, text } = METRICS[metric];
  const baselines = useBaselines();
  const endS = points.at(-1)?.[0] ?? spanS[0];
  const level = (score: number): PlotLine["points"] => [spanS[0], endS].map((atS) => [atS, score]);
  const references = {
    ...(baselines && { linear: level(baselines.linear.value) }),
    ...(baselines && metric === "accuracy" && { majority: level(baselines.dummy.value) }),
    ...added?.references,
  };
  const lineOf = (label: string, own: PlotLine["points"], isDashed: boolean): PlotLine => ({
    label,
    figure: text(own.at(-1)?.[1] ?? null),
    tone: isDashed ? "neutral" : "accent",
    points: own,
    isDashed,
  });
  const lines = [
    lineOf(
      added?.label ?? "mean",
      points.map(([atS, mean]) => [atS, mean]),
      false,
    ),
    ...Object.entries(references).map(([label, own]) => lineOf(label, own, true)),
  ].filter((line) => line.points.length > 0);
  const marks = [...changesS.map((atS) => ({ atS, label: "handwriting changed" })), ...(added?.marks ?? [])]
    .filter(({ atS }) => atS >= spanS[0])
    .sort((a, b) => a.atS - b.atS);
  const band = [
    ...points.map(([atS, , low]) => [atS, low] as const),
    ...points.map(([atS, , , high]) => [atS, high] as const).reverse(),
  ];
  const facts = [
    ...lines.map(({ label, figure }) => `${label} ${figure}`),
    ...marks.map(({ atS, label }) => `${label} at ${Math.round(atS)} s`),
  ];
  return (
    <LinePlot
      label={`Validation ${name} over time`}
      description={`${facts.join("; ") || "Nothing has been measured yet"}.`}
      range={[0, 1]}
      ticks={
        metric === "r2"
          ? [
              [0, "0"],
              [1, "1"],
            ]
          : [
              [0, "0%"],
              [1, "100%"],
              [0.5, "50%"],
            ]
      }
      {...{ lines, spanS }}
    >
      {(scales) => (
        <>
          <path className="agents-range" d={pathOf(band, scales)} />
          <TimeMarks {...{ marks, scales, lines }} />
        </>
      )}
    </LinePlot>
  );
});

/** Draws a vertical line for each mark. The plot has room for one label, which the newest mark gets. */
function TimeMarks({
  marks,
  scales,
  lines,
}: {
  readonly marks: Marks;
  readonly scales: Scales;
  readonly lines: readonly PlotLine[];
}): ReactNode {
  const { xOf, yOf } = scales;
  const newest = marks.at(-1);
  if (newest === undefined) return null;
  const x = xOf(newest.atS);
  const places = [yOf(0) - 10, yOf(0.3), yOf(0.5), yOf(1) + 8].flatMap((y) =>
    [x - 3 - CHAR_WIDTH_PX * newest.label.length, x + 5].map((left) => ({ x: left, y })),
  );
  return (
    <>
      <path className="agents-mark" d={marks.map(({ atS }) => `M${xOf(atS)} ${yOf(1)}V${yOf(0)}`).join("")} />
      <ClearLabel text={newest.label} tone="neutral" {...{ places, lines, scales }} />
    </>
  );
}
