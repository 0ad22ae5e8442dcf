/** A row of headline figures, each with an optional sparkline. */
import { memo, type ReactNode } from "react";
import "./stat-cards.css";

export interface Stat {
  /** Unique in its row. */
  readonly label: string;
  /** Formatted, with its unit. */
  readonly value: string;
  readonly detail?: string | undefined;
  /** The tooltip: what is measured. */
  readonly hint?: string | undefined;
  /** Evenly spaced samples, oldest first; null is a gap. */
  readonly trend?: readonly (number | null)[] | undefined;
  /** Colours the value. `value` or `detail` must say the same in words. */
  readonly tone?: "good" | "warning" | "bad" | undefined;
}

export function StatCards({
  label,
  stats,
}: {
  readonly label: string;
  readonly stats: readonly Stat[];
}): ReactNode {
  return (
    <ul className="stat-cards" aria-label={label}>
      {stats.map((stat) => (
        <li key={stat.label} className="card stat-card" data-tone={stat.tone} title={stat.hint}>
          <span className="stat-label">{stat.label}</span>
          <span className="stat-value number">{stat.value}</span>
          {stat.trend === undefined ? null : <Sparkline values={stat.trend} />}
          <span className="stat-detail">{stat.detail}</span>
        </li>
      ))}
    </ul>
  );
}

// A trend without axes, in plain SVG so that it needs no chart library. Decorative: the figure beside it is the text.

type Values = readonly (number | null)[];

const Sparkline = memo(function Sparkline({ values }: { readonly values: Values }): ReactNode {
  return (
    <svg className="sparkline" viewBox="0 0 100 20" preserveAspectRatio="none" aria-hidden="true">
      <path d={sparklinePath(values)} />
    </svg>
  );
});

/** The scale includes zero, so that noise on a steady value looks steady. */
export function sparklinePath(values: Values): string {
  const known = values.filter((value): value is number => Number.isFinite(value));
  const low = Math.min(0, ...known);
  const span = Math.max(0, ...known) - low || 1;
  return values
    .map((value, index) => {
      if (value === null || !Number.isFinite(value)) return "";
      const x = (100 * index) / Math.max(1, values.length - 1);
      const y = 20 - (20 * (value - low)) / span;
      return `${Number.isFinite(values[index - 1]) ? "L" : "M"}${+x.toFixed(1)} ${+y.toFixed(1)}`;
    })
    .join("");
}
