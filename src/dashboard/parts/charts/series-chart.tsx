/** One metric series as a chart. Its data is made anew only when that series or the time axis has changed. */
import { useCallback, useMemo } from "react";
import type { MetricSeries } from "#worker/assigns/views.ts";
import type { RunCurves } from "#worker/compare-protocol.ts";
import { timeSeriesData } from "../time-series.tsx";
import { Chart } from "./chart.tsx";
import type { ChartData } from "./chart-types.ts";
import { useGhost } from "./ghost.ts";

export interface SeriesChartProps {
  readonly series: MetricSeries;
  readonly timeS: readonly number[];
}

export function SeriesChart({ series, timeS }: SeriesChartProps) {
  const data = useMemo(() => seriesData(series, timeS), [series, timeS]);
  const ghost = useGhost(useCallback((b: RunCurves) => seriesGhost(b, series.id), [series.id]));
  return (
    <Chart
      ghost={ghost}
      title={series.title}
      unit={series.unit}
      data={data}
      empty={{
        title: "No sample yet",
        reason: "Metrics are sampled once per virtual second.",
      }}
    />
  );
}

export function seriesData(series: MetricSeries, timeS: readonly number[]): ChartData {
  return timeSeriesData({ timeS, lines: series.lines, baselines: series.limits });
}

function seriesGhost({ telemetry: { timeS, series } }: RunCurves, id: string) {
  const same = series[id];
  return same === undefined ? null : { timeS, lines: seriesData(same, timeS).lines };
}
