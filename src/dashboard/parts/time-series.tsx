/** Values over virtual time: lines, with an optional band, dashed baseline and markers. */
import { type ReactNode, useMemo } from "react";
import { Chart, type ChartProps } from "./charts/chart.tsx";
import { type ChartData, LINEAR_FROM_ZERO } from "./charts/chart-types.ts";

/** Aligned with `timeS`; null is a gap. */
type Values = readonly (number | null)[];

export interface TimeSeriesData {
  /** Virtual seconds, ascending. */
  readonly timeS: readonly number[];
  /** By label. */
  readonly lines: Readonly<Record<string, Values>>;
  /** What the lines are compared with, by label; dashed and grey. */
  readonly baselines?: Readonly<Record<string, Values>> | undefined;
  readonly band?: { readonly label: string; readonly low: Values; readonly high: Values } | undefined;
  readonly markers?: readonly { readonly atS: number; readonly label: string }[] | undefined;
}

type TimeSeriesProps = TimeSeriesData & Omit<ChartProps, "data" | "empty">;

const EMPTY = { title: "No samples yet", reason: "A sample is taken once per virtual second." };

/** Pass the arrays and records of the assigns as they are: the chart is redrawn when their identity changes. */
export function TimeSeries({ timeS, lines, baselines, band, markers, ...chart }: TimeSeriesProps): ReactNode {
  const data = useMemo(
    () => timeSeriesData({ timeS, lines, baselines, band, markers }),
    [timeS, lines, baselines, band, markers],
  );
  return <Chart {...chart} data={data} empty={EMPTY} />;
}

export function timeSeriesData({
  timeS,
  lines,
  baselines = {},
  band,
  markers = [],
}: TimeSeriesData): ChartData {
  const listed = (byLabel: TimeSeriesData["lines"]) =>
    Object.entries(byLabel).map(([label, values]) => ({ id: label, label, values }));
  return {
    timeS,
    lines: listed(lines),
    ghosts: listed(baselines),
    bands: band === undefined ? [] : [{ id: "band", ...band }],
    marks: markers.map((marker, index) => ({ id: `marker ${index}`, ...marker })),
    scale: LINEAR_FROM_ZERO,
    spanS: null,
    axisCharsMin: 0,
    stepped: false,
  };
}
