/** A plot of errors: the share of digits read wrongly upwards, on a logarithmic scale, and a dot for each trial that can be picked. */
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

interface PlotProps extends Pick<StudyPartProps, "ranked" | "picked" | "onPick"> {
  readonly title: string;
  readonly hint: string;
  readonly x: XyAxis;
  readonly xOf: (trial: Told) => number;
  /** Their `y` is an error from 0 to 1. */
  readonly series: readonly XySeries[];
}

export const BEST_LINE = { id: "best", colour: "var(--series-2)", widthPx: 2 } as const;

const ERROR_AXIS: XyAxis = {
  domain: [ERROR_MIN, 1],
  log: true,
  ticks: [ERROR_MIN, 0.03, 0.1, 0.3, 1],
  format: errorText,
};

/** The table of trials offers the same choice to the keyboard. */
export function StudyPlot({ title, hint, x, xOf, series, ranked, picked, onPick }: PlotProps) {
  const data = useMemo(
    (): XyData => ({
      x,
      y: ERROR_AXIS,
      series: series.map((one) => ({
        ...one,
        points: one.points.map(({ x, y }) => ({ x, y: y === null ? null : Math.max(ERROR_MIN, y) })),
      })),
      dots: ranked.map((trial) => ({
        id: trial.number,
        x: xOf(trial),
        y: Math.max(ERROR_MIN, trial.error),
        label: `Trial ${trial.number}: ${errorText(trial.error)}`,
        colour: "var(--series-1)",
        radiusPx: 3.5,
        fillOpacity: trial.state === "pruned" ? 0 : 1,
        isSelected: trial.number === picked,
      })),
    }),
    [x, xOf, series, ranked, picked],
  );
  const pick = (id: number): void => {
    const trial = ranked.find(({ number }) => number === id);
    if (trial !== undefined) onPick(trial);
  };
  return (
    <ChartFigure title={title} hint={hint}>
      <XyChart data={data} height={200} onPick={pick} />
    </ChartFigure>
  );
}
