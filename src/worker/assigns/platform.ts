/** Assigns of the Telemetry page. Conventions: worker/assigns/views.ts. */

import type { AlertsAssigns } from "./alerts.ts";
import type { Board } from "./board.ts";

/** Telemetry: metric cards and series, sampled once per virtual second (bounded window). */
export interface TelemetryAssigns {
  /** On the platform, and in a program that has executed a `:telemetry` event. */
  readonly board?: Board;
  /** In display order. Each card is in one of them, and so is each series that the page draws. */
  readonly subsystems: readonly Subsystem[];
  readonly cards: readonly MetricCard[];
  /** Shared time axis of all series, in virtual seconds. */
  readonly timeS: readonly number[];
  readonly series: Readonly<Record<string, MetricSeries>>;
  /** Null if no node has alert rules. */
  readonly alerts: AlertsAssigns | null;
}

export interface Subsystem {
  readonly title: string;
  readonly seriesIds: readonly string[];
  readonly cardIds: readonly string[];
}

export interface MetricCard {
  readonly id: string;
  readonly title: string;
  readonly kind: "counter" | "gauge" | "histogram";
  readonly value: number | null;
  readonly unit: string;
  readonly hint: string;
  readonly quantiles: { readonly p50: number; readonly p90: number; readonly p99: number } | null;
  /** The newest samples, oldest first: the growth per second of a counter, the value of other kinds. */
  readonly trend: readonly (number | null)[];
}

export interface MetricSeries {
  readonly id: string;
  readonly title: string;
  readonly unit: string;
  /** One list per line (label → values aligned with `timeS`; null where there was no sample). */
  readonly lines: Readonly<Record<string, readonly (number | null)[]>>;
  /** Thresholds over time, in the same way. */
  readonly limits?: MetricSeries["lines"];
}
