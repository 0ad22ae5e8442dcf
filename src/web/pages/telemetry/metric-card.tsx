/**
 * One metric: what is measured, its kind, the value with its unit, and for a histogram the spread. The value of a
 * counter is written in full, because a count is exact; the others have three significant digits.
 */
import type { CSSProperties } from "react";
import type { MetricCard } from "../../../host/assigns/views.ts";
import { formatCount, formatNumber } from "../../widgets/format.ts";

/** A count longer than this is written with a prefix: no card is wide enough. */
const COUNT_MAX = 10_000_000;

export function MetricCardView({ card }: { readonly card: MetricCard }) {
  const { value, unit } = metricValue(card);
  return (
    <li className="metric-card">
      <h3 className="metric-title">
        {card.title}
        <span className="metric-kind">{card.kind}</span>
      </h3>
      <p className="metric-value">
        <span className="metric-number">{value}</span> <span className="metric-unit">{unit}</span>
      </p>
      {card.kind === "histogram" ? <Quantiles card={card} /> : null}
      <p className="metric-hint">{card.hint}</p>
    </li>
  );
}

/** Number and unit apart, so that the unit can stand back. */
export function metricValue(card: MetricCard): { readonly value: string; readonly unit: string } {
  const { kind, value, unit } = card;
  if (value === null) return { value: formatNumber(null), unit: "not measured yet" };
  if (kind === "counter" && Number.isInteger(value) && Math.abs(value) < COUNT_MAX)
    return { value: formatCount(value), unit };
  const text = formatNumber(value, unit);
  const split = unit === "" ? -1 : text.lastIndexOf(unit);
  return split < 0 ? { value: text, unit: "" } : { value: text.slice(0, split).trimEnd(), unit };
}

/**
 * Half, nine tenths and almost all of the values lie below these; the bar shows them on one scale from zero. Before the
 * first value there are dashes, so that nothing below moves when it comes.
 */
function Quantiles({ card }: { readonly card: MetricCard }) {
  const { p50 = null, p90 = null, p99 = null } = card.quantiles ?? {};
  const marks = [
    ["p50", p50],
    ["p90", p90],
    ["p99", p99],
  ] as const;
  const most = Math.max(p50 ?? 0, p90 ?? 0, p99 ?? 0);
  return (
    <>
      <dl className="metric-quantiles">
        {marks.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              {formatNumber(value)}
              {value === null ? null : <span className="visually-hidden"> {card.unit}</span>}
            </dd>
          </div>
        ))}
      </dl>
      <div className="metric-range" aria-hidden="true">
        {(card.quantiles === null ? [] : marks).map(([name, value]) => (
          <span
            key={name}
            className={`metric-${name}`}
            style={{ width: `${most > 0 ? (100 * (value ?? 0)) / most : 0}%` } as CSSProperties}
          />
        ))}
      </div>
    </>
  );
}
