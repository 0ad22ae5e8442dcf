/** What the Alerts page shows of the user's Prometheus rules. */

import type { PrometheusVersion } from "#analysis/promql/version.ts";

export interface RuleRow {
  readonly name: string;
  readonly expr: string;
  readonly state: "inactive" | "pending" | "firing" | "recording" | "refused" | "failed";
  /** Alerts in that state. */
  readonly count: number;
  readonly note: string;
}

interface Alert {
  readonly alert: string;
  readonly labels: string;
  readonly summary: string;
}

export interface AlertRow extends Alert {
  readonly firedAtS: number;
  readonly resolvedAtS: number | null;
}

export interface PendingRow extends Alert {
  readonly pendingAtS: number;
  readonly firesAtS: number;
}

export interface MetricRow {
  readonly name: string;
  readonly type: string;
  readonly labels: string;
  readonly help: string;
}

export interface PrometheusData {
  readonly version: PrometheusVersion;
  /** Why the whole file cannot be read. */
  readonly error: string | null;
  readonly rules: readonly RuleRow[];
  /** Newest first. */
  readonly alerts: readonly AlertRow[];
  /** Oldest first. */
  readonly pending: readonly PendingRow[];
}
