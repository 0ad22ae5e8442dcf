/** Each trial as a dot, in the order in which they were begun, and the best result so far as a line. */
import { useMemo } from "react";
import type { XySeries } from "../../../../web/charts/chart-types.ts";
import type { Told } from "./study-messages.ts";
import { BEST_LINE, type StudyPartProps, StudyPlot } from "./study-plot.tsx";

const trialNumber = ({ number }: Told): number => number;

export function StudyHistory({ study, ranked, ...picking }: StudyPartProps) {
  const { x, series } = useMemo(() => {
    const trials = Object.values(study.trials);
    const first = trials[0]?.number ?? 1;
    const newest = trials.at(-1)?.number ?? 1;
    const last = Math.max(newest, Math.min(study.trialsMax, first + 99));
    return {
      x: { title: "trial", domain: [first - 1, last] as const },
      series: [{ ...BEST_LINE, kind: "step" as const, points: bestSoFar(ranked, newest) }],
    };
  }, [study, ranked]);
  return (
    <StudyPlot
      title="Optimisation history"
      hint="Final validation error of each trial, in start order, and the best so far."
      xOf={trialNumber}
      {...{ x, series, ranked, ...picking }}
    />
  );
}

/** The least error of the complete trials so far, held until trial `newest`. */
function bestSoFar(ranked: readonly Told[], newest: number): XySeries["points"] {
  const complete = ranked.filter(({ state }) => state === "complete").toSorted((a, b) => a.number - b.number);
  const points: { x: number; y: number }[] = [];
  for (const { number, error } of complete)
    if (error < (points.at(-1)?.y ?? Number.POSITIVE_INFINITY)) points.push({ x: number, y: error });
  const best = points.at(-1);
  return best === undefined ? [] : [...points, { x: newest, y: best.y }];
}
