/** The two ways to name a metric for Prometheus: in the unit it was recorded in, or in the base unit that promtool asks for. */

import type { MetricReading } from "#foundation/telemetry/index.ts";

export interface ExportedName {
  /** Without the `_total` of a counter. */
  readonly name: string;
  /** Recorded values are divided by this to match the unit in the name. */
  readonly divisor: number;
}

export type Naming = (metric: Pick<MetricReading, "id" | "unit">) => ExportedName;

const UNIT_NAMES: Readonly<Record<string, string>> = { "%": "percent", µs: "us" };

const BASE_UNITS: Readonly<Record<string, readonly [suffix: string, divisor: number]>> = {
  µs: ["seconds", 1_000_000],
  ms: ["seconds", 1_000],
  s: ["seconds", 1],
  B: ["bytes", 1],
  "%": ["ratio", 100],
  share: ["ratio", 1],
};

/** `mabeam_raft_leaderless_ms` */
export const inRecordedUnit: Naming = ({ id, unit }) => ({
  name: withSuffix(snakeCase(`mabeam_${id}`), suffixOf(unit)),
  divisor: 1,
});

/** `mabeam_raft_leaderless_seconds` */
export const inBaseUnit: Naming = (metric) => {
  const recorded = inRecordedUnit(metric);
  const base = BASE_UNITS[metric.unit];
  if (base === undefined) return recorded;
  const [suffix, divisor] = base;
  const stem = recorded.name.slice(0, -`_${suffixOf(metric.unit)}`.length);
  return { name: withSuffix(stem, suffix), divisor };
};

function suffixOf(unit: string): string {
  return UNIT_NAMES[unit] ?? snakeCase(unit);
}

function withSuffix(name: string, suffix: string): string {
  return suffix === "" || name.endsWith(`_${suffix}`) ? name : `${name}_${suffix}`;
}

function snakeCase(text: string): string {
  return text.toLowerCase().replace(/[^a-z0-9]+/g, "_");
}
