/** The present value of every metric, by subsystem. */
import type { ReactNode } from "react";
import type { TelemetryAssigns } from "../../../host/assigns/views.ts";
import { Section } from "../../../web/parts/page.tsx";
import { StatCards } from "../../../web/parts/stat-cards.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { metricStat } from "./metric-stat.ts";

export function AllMetrics({ subsystems, cards }: Pick<TelemetryAssigns, "subsystems" | "cards">): ReactNode {
  return cards.length === 0 ? null : (
    <Details title="All metrics">
      <p className="part-hint">
        Counts and quantiles cover the whole run. Sparklines show the last minute, for counters as a rate.
      </p>
      {subsystems
        .filter(({ cardIds }) => cardIds.length > 0)
        .map(({ title, cardIds }) => (
          <Section key={title} title={title}>
            <StatCards
              label={`${title} metrics`}
              stats={cards.filter(({ id }) => cardIds.includes(id)).map(metricStat)}
            />
          </Section>
        ))}
    </Details>
  );
}
