/** The present value of every metric, by subsystem. */
import type { ReactNode } from "react";
import type { MetricCard, TelemetryAssigns } from "#worker/assigns/views.ts";
import { Section } from "../../../parts/page.tsx";
import { Details } from "../../../parts/picture/topic.tsx";
import { type Stat, StatCards } from "../../../parts/stat-cards.tsx";
import { formatCount, formatNumber } from "../../../parts/widgets/format.ts";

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

/** A larger count is written with a prefix: no card is wide enough. */
const COUNT_MAX = 10_000_000;

/** A metric as a stat card. A counter is written in full, because a count is exact; the others have three significant digits. */
export function metricStat({ title, kind, value, unit, hint, quantiles, trend }: MetricCard): Stat {
  const stat = { label: title, hint, trend, value: formatNumber(value, unit) };
  if (value === null) return { ...stat, detail: "Not measured yet." };
  if (quantiles !== null) {
    const { p50, p90, p99 } = quantiles;
    const detail = `median · p90\u00a0${formatNumber(p90, unit)} · p99\u00a0${formatNumber(p99, unit)}`;
    return { ...stat, value: formatNumber(p50, unit), detail };
  }
  const isExact = kind === "counter" && Number.isInteger(value) && Math.abs(value) < COUNT_MAX;
  return { ...stat, value: isExact ? `${formatCount(value)} ${unit}`.trim() : stat.value, detail: hint };
}
