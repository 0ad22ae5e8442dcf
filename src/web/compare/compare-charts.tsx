/** The curves of both runs on one time axis: A solid, B as a ghost line, and a mark where they diverge. */
import { useMemo } from "react";
import { SECOND_US } from "../../engine/base/index.ts";
import type { MetricSeries } from "../../host/assigns/views.ts";
import type { CompareFacts } from "../../host/compare-protocol.ts";
import { Chart } from "../charts/chart.tsx";
import { ChartGroup } from "../charts/chart-group.tsx";
import type { Ghost } from "../charts/chart-types.ts";
import { seriesData } from "../charts/series-chart.tsx";

const EMPTY = {
  title: "No sample yet",
  reason: "Metrics are sampled once per virtual second.",
};

export function CompareCharts({ facts }: { readonly facts: CompareFacts }) {
  return (
    <ChartGroup>
      <div className="compare-charts">
        {Object.values(facts.a.telemetry.series).map((series) => (
          <CompareChart key={series.id} series={series} facts={facts} />
        ))}
      </div>
    </ChartGroup>
  );
}

function CompareChart({ series, facts }: { readonly series: MetricSeries; readonly facts: CompareFacts }) {
  const { a, b, course, content } = facts;
  const data = useMemo(() => seriesData(series, a.telemetry.timeS), [series, a]);
  const divergedUs = (course ?? content)?.atUs ?? null;
  const other = b.telemetry.series[series.id];
  const ghost = useMemo((): Ghost | null => {
    if (other === undefined) return null;
    const { timeS } = b.telemetry;
    const divergedS = divergedUs === null ? null : divergedUs / SECOND_US;
    return { timeS, lines: seriesData(other, timeS).lines, divergedS };
  }, [other, b, divergedUs]);
  return (
    <Chart
      title={series.title}
      unit={series.unit}
      data={data}
      ghost={ghost}
      height={150}
      empty={EMPTY}
      isOfOpenRun={false}
    />
  );
}
