/** The team's learning curve: the mean validation score, the range from the worst agent to the best, and what changed when. */

import { memo, type ReactNode } from "react";
import type { AgentsAdditions } from "../../../host/assigns/agents.ts";
import type { Metric } from "../../../platform/mabeam/learning/index.ts";
import { textWidth } from "../../../web/picture/search/scales.ts";
import { Label } from "../../../web/picture/shapes.tsx";
import { useBaselines } from "../../../web/report/use-baselines.ts";
import { LinePlot, type PlotLine, pathOf, type Scales } from "../../shared/ui/line-plot.tsx";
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
          <TimeMarks {...{ marks, scales }} fromS={spanS[0]} />
        </>
      )}
    </LinePlot>
  );
});

/** Draws a vertical line for each mark. The plot has room for one label, which the newest mark gets. */
function TimeMarks({
  marks,
  scales: { xOf, yOf },
  fromS,
}: {
  readonly marks: Marks;
  readonly scales: Scales;
  readonly fromS: number;
}): ReactNode {
  const newest = marks.at(-1);
  if (newest === undefined) return null;
  const x = xOf(newest.atS);
  const fitsLeft = x - xOf(fromS) > textWidth(newest.label);
  return (
    <>
      <path className="agents-mark" d={marks.map(({ atS }) => `M${xOf(atS)} ${yOf(1)}V${yOf(0)}`).join("")} />
      <Label
        at={{ x: x + (fitsLeft ? -5 : 5), y: yOf(0) - 10 }}
        anchor={fitsLeft ? "end" : "start"}
        tone="neutral"
      >
        {newest.label}
      </Label>
    </>
  );
}
