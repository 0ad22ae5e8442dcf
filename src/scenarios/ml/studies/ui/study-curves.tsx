/** The learning curve of each trial, so that one sees who could have been stopped when; the best one lies on top. */
import { useMemo } from "react";
import type { XySeries } from "../../../../web/charts/chart-types.ts";
import type { TrialRow } from "../view/study-assigns.ts";
import { BEST_LINE, type StudyPartProps, StudyPlot } from "./study-plot.tsx";

const lastMeasurement = ({ curve }: TrialRow): number => curve.length;

export function StudyCurves({ study, ranked, picked, onPick }: StudyPartProps) {
  const x = useMemo(
    () => ({ title: "evaluation", domain: [0, study.measurementsMax] as const }),
    [study.measurementsMax],
  );
  const series = useMemo((): XySeries[] => {
    const best = ranked.slice(0, 1).filter(({ state }) => state === "complete");
    const all = Object.values(study.trials);
    const chosen = all.filter(({ number }) => number === picked);
    return [
      { id: "all", kind: "line", colour: "var(--study-worst)", widthPx: 1.25, points: pointsOf(all) },
      { ...BEST_LINE, kind: "line", points: pointsOf(best) },
      { id: "picked", kind: "line", colour: "var(--text)", widthPx: 3, points: pointsOf(chosen) },
    ];
  }, [study, ranked, picked]);
  return (
    <StudyPlot
      title="Learning curves"
      hint="Validation error of each trial. Hollow dots are pruned trials."
      xOf={lastMeasurement}
      {...{ x, series, ranked, picked, onPick }}
    />
  );
}

/** One series with a gap after each trial: hundreds of series would be slow to draw. */
function pointsOf(trials: readonly TrialRow[]): XySeries["points"] {
  return trials.flatMap(({ curve }) => [
    ...curve.map((y, index) => ({ x: index + 1, y })),
    { x: 0, y: null },
  ]);
}
