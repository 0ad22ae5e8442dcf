/** Health checks, their roll-up per service, node and cluster, and the conditions that alerts fire on. */

export { healthAlertsSource, readAlertBook, readConditions } from "./alerts-source.ts";
export { lostDependencyReason, REPORT_TTL_INTERVALS, RESTART_WINDOW_US } from "./assess.ts";
export { silenceIsUnhealthy } from "./checker.ts";
export { HEALTH_EVENTS } from "./events.ts";
export type { HealthCalls } from "./health-monitor.ts";
export { createHealthMonitor, HEALTH_SETTINGS, timesOf } from "./health-monitor.ts";
export type { HealthState } from "./health-state.ts";
export { HEALTH_MONITOR, healthStateOf } from "./health-state.ts";
export type { Probe, WatchedAgent } from "./probes.ts";
export { isOther, isOverdue, probeOthers } from "./probes.ts";
export type { ClusterHealth, NodeHealth, ServiceHealth } from "./roll-up.ts";
export { statusOfScore } from "./roll-up.ts";
