/** Telemetry: the event catalogue, recording, and the metrics that events feed. */

export type { Catalogue } from "./catalogue.ts";
export { composeCatalogue } from "./catalogue.ts";
export { TELEMETRY_EVENTS } from "./events.ts";
export { addToMeter, meterChild, meterModule, meterOf, setMeter } from "./meters.ts";
export type { DeclaredMetric, MetricDefinition } from "./metric.ts";
export {
  OPEN_SPANS_MAX,
  RESTARTS,
  RETENTION_US,
  SERIES_PER_METRIC_MAX,
  UNKNOWN_EVENTS,
  UNUSABLE_VALUES,
} from "./metric.ts";
export { feedEvent, METRIC_OBSERVERS, METRICS_TABLE, seriesHere } from "./metric-table.ts";
export { PLATFORM_METRICS } from "./platform-metrics.ts";
export type { MetricReading } from "./read-metrics.ts";
export { definedMetrics, mergeMetrics, quantilesOf, readMetrics, totalsOf } from "./read-metrics.ts";
export { record, recordMetrics } from "./record.ts";
export type { Labels, Series } from "./series.ts";
export { STANDARD_METRICS } from "./standard-metrics.ts";
export { TELEMETRY, telemetryChild, telemetryModule } from "./telemetry-server.ts";
