/** The major versions of Prometheus that rules can follow. docs/alert-rules.md lists how they differ. */

export const PROMETHEUS_VERSIONS = [2, 3] as const;

export type PrometheusVersion = (typeof PROMETHEUS_VERSIONS)[number];

export const DEFAULT_VERSION: PrometheusVersion = 2;

/** The earliest millisecond of a range or lookback that starts at `startMs`. Prometheus 3 leaves out the start itself. */
export function firstIncludedMs(version: PrometheusVersion, startMs: number): number {
  return version === 2 ? startMs : startMs + 1;
}
