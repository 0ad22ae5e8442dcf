/** Each trial as a dot that can be picked, in the order in which they were begun, and the best result so far as a line. */
import { useMemo } from "react";
import { ChartFigure } from "../../../../web/charts/chart-figure.tsx";
import type { XyAxis, XyData, XySeries } from "../../../../web/charts/chart-types.ts";
import { XyChart } from "../../../../web/charts/xy-chart.tsx";
import type { StudyRow, TrialRow } from "../view/study-assigns.ts";
import { ERROR_MIN, errorText, type Told } from "./study-messages.ts";

export interface StudyPartProps {
  readonly study: StudyRow;
  /** Trials with a result, the best first. */
  readonly ranked: readonly Told[];
  readonly picked: number | null;
  readonly onPick: (trial: TrialRow) => void;
}

const ERROR_AXIS: XyAxis = {
  domain: [ERROR_MIN, 1],
  log: true,
  ticks: [ERROR_MIN, 0.03, 0.1, 0.3, 1],
  format: errorText,
};

/** The table of trials offers the same choice to the keyboard. */
export function StudyHistory({ study, ranked, picked, onPick }: StudyPartProps) {
  const data = useMemo((): XyData => {
    const trials = Object.values(study.trials);
    const first = trials[0]?.number ?? 1;
    const newest = trials.at(-1)?.number ?? 1;
    const points = bestSoFar(ranked, newest);
    return {
      x: { title: "trial", domain: [first - 1, Math.max(newest, Math.min(study.trialsMax, first + 99))] },
      y: ERROR_AXIS,
      series: [{ id: "best", colour: "var(--series-2)", widthPx: 2, kind: "step", points }],
      dots: ranked.map((trial) => ({
        id: trial.number,
        x: trial.number,
        y: Math.max(ERROR_MIN, trial.error),
        label: `Trial ${trial.number}: ${errorText(trial.error)}`,
        colour: "var(--series-1)",
        radiusPx: 3.5,
        fillOpacity: trial.state === "pruned" ? 0 : 1,
        isSelected: trial.number === picked,
      })),
    };
  }, [study, ranked, picked]);
  const pick = (id: number): void => {
    const trial = ranked.find(({ number }) => number === id);
    if (trial !== undefined) onPick(trial);
  };
  return (
    <ChartFigure
      title="Optimisation history"
      hint="Final validation error of each trial, in start order, and the best so far. Hollow dots are pruned trials."
    >
      <XyChart data={data} height={200} onPick={pick} />
    </ChartFigure>
  );
}

/** The least error of the complete trials so far, held until trial `newest`. */
function bestSoFar(ranked: readonly Told[], newest: number): XySeries["points"] {
  const complete = ranked.filter(({ state }) => state === "complete").toSorted((a, b) => a.number - b.number);
  const points: { x: number; y: number }[] = [];
  for (const { number, error } of complete)
    if (error < (points.at(-1)?.y ?? Number.POSITIVE_INFINITY))
      points.push({ x: number, y: Math.max(ERROR_MIN, error) });
  const best = points.at(-1);
  return best === undefined ? [] : [...points, { x: newest, y: best.y }];
}
