/** What the Alerts page shows of the user's Prometheus rules. */

export interface RuleRow {
  readonly name: string;
  readonly expr: string;
  readonly state: "inactive" | "pending" | "firing" | "recording" | "refused" | "failed";
  /** Alerts in that state. */
  readonly count: number;
  readonly note: string;
}

export interface AlertRow {
  readonly alert: string;
  readonly labels: string;
  readonly summary: string;
  readonly firedAtS: number;
  readonly resolvedAtS: number | null;
}

export interface MetricRow {
  readonly name: string;
  readonly type: string;
  readonly labels: string;
  readonly help: string;
}

export interface PrometheusData {
  /** Why the whole file cannot be read. */
  readonly error: string | null;
  readonly rules: readonly RuleRow[];
  /** Newest first. */
  readonly alerts: readonly AlertRow[];
}
