/** A row of headline figures, each with an optional sparkline. */
import type { ReactNode } from "react";
import { Sparkline } from "./sparkline.tsx";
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
