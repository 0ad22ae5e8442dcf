/**
 * The platform's metrics by subsystem: charts first, then a card per metric. All charts share one time axis and cursor.
 */
import { useThrottled } from "../../charts/use-throttled.ts";
import type { LensProps } from "../../lens.ts";
import { Page, Section } from "../../parts/page.tsx";
import { StatCards } from "../../parts/stat-cards.tsx";
import { EmptyState } from "../../widgets/empty-state.tsx";
import { AlertsPanel } from "./alerts-panel.tsx";
import { metricStat } from "./metric-stat.ts";
import { SeriesChart } from "./series-chart.tsx";
import "./telemetry.css";

export function Lens({ assigns, select, act }: LensProps<"telemetry">) {
  const { subsystems, cards, timeS, series, alerts } = useThrottled(assigns);
  const alertsPanel = alerts === null ? null : <AlertsPanel alerts={alerts} select={select} act={act} />;
  // Where charts draw the thresholds of the rules, the alerts are the subject of the page.
  const leadsWithAlerts = Object.values(series).some(({ limits }) => limits !== undefined);
  return (
    <Page label="Telemetry">
      {leadsWithAlerts ? alertsPanel : null}
      {subsystems.length === 0 ? (
        <EmptyState
          title="No metrics yet"
          reason="Each node reports telemetry once per virtual second. Let the run play for a second."
        />
      ) : null}
      {subsystems.map(({ title, seriesIds, cardIds }) => (
        <Section key={title} title={title}>
          <div className="telemetry-subsystem">
            {seriesIds
              .flatMap((id) => series[id] ?? [])
              .map((one) => (
                <SeriesChart key={one.id} series={one} timeS={timeS} />
              ))}
            {cardIds.length === 0 ? null : (
              <StatCards
                label={`${title} metrics`}
                stats={cards.filter(({ id }) => cardIds.includes(id)).map(metricStat)}
              />
            )}
          </div>
        </Section>
      ))}
      {leadsWithAlerts ? null : alertsPanel}
      <p className="part-hint">
        Charts share one cursor. Sparklines show the last minute, for counters as a rate.
      </p>
    </Page>
  );
}
