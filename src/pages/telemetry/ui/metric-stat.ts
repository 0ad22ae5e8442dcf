/** A metric as a stat card. A counter is written in full, because a count is exact; the others have three significant digits. */
import type { MetricCard } from "../../../host/assigns/views.ts";
import type { Stat } from "../../../web/parts/stat-cards.tsx";
import { formatCount, formatNumber } from "../../../web/widgets/format.ts";

/** A larger count is written with a prefix: no card is wide enough. */
const COUNT_MAX = 10_000_000;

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
