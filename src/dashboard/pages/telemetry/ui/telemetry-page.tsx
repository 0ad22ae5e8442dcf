/** The run's charts on one time axis and cursor. The metrics of each subsystem are one click further. */

import type { PageProps } from "../../../page.ts";
import { SeriesChart } from "../../../parts/charts/series-chart.tsx";
import { Grid, Page } from "../../../parts/page.tsx";
import { Details } from "../../../parts/picture/topic.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import { AlertsPanel } from "./alerts-panel.tsx";
import { AllMetrics } from "./all-metrics.tsx";
import { RowsBoard } from "./rows/rows-board.tsx";
import { useBoard } from "./rows/use-board.ts";

export function PageComponent({ assigns, params, setParams, select, act }: PageProps<"telemetry">) {
  const { subsystems, cards, timeS, series, alerts } = assigns;
  const alertsPanel = alerts === null ? null : <AlertsPanel alerts={alerts} select={select} act={act} />;
  // Where charts draw the thresholds of the rules, the alerts are the subject of the page.
  const leadsWithAlerts = Object.values(series).some(({ limits }) => limits !== undefined);
  const board = useBoard(assigns.board, params);
  const charts = (
    <Grid columnMinPx={340}>
      {subsystems
        .flatMap(({ seriesIds }) => seriesIds.flatMap((id) => series[id] ?? []))
        .map((one) => (
          <SeriesChart key={one.id} series={one} timeS={timeS} />
        ))}
    </Grid>
  );
  return (
    <Page label="Telemetry">
      {leadsWithAlerts ? alertsPanel : null}
      {subsystems.length === 0 ? (
        <EmptyState
          title="No metrics yet"
          reason="Each node reports telemetry once per virtual second. Let the run play for a second."
        />
      ) : null}
      {board && (
        <RowsBoard {...{ board, params, setParams }} intro="Your :telemetry events, second by second." />
      )}
      {board ? <Details title="Runtime charts">{charts}</Details> : charts}
      <AllMetrics subsystems={subsystems} cards={cards} />
      {leadsWithAlerts || alertsPanel === null ? null : (
        <Details title="Alert thresholds">{alertsPanel}</Details>
      )}
    </Page>
  );
}
