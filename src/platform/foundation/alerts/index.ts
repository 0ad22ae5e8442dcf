/** Threshold alerts over a node's metrics: rules and the alert server. */

export { ALERT_ACTIONS } from "./actions.ts";
export { alertsChild, alertsModule, createAlertsModule } from "./alert-server.ts";
export type { AlertsPlan, AlertsState } from "./alerts-state.ts";
export { ALERTS, readAlerts } from "./alerts-state.ts";
export { ring } from "./bell.ts";
export type { Alert, AlertBook, ResolvedAlert, Silence } from "./book.ts";
export { ALERT_CHECKERS } from "./checkers.ts";
export { ALERT_EVENTS } from "./events.ts";
export type { AlertsReading } from "./read-alerts.ts";
export { readAlertServers, thresholdsOf, valuesOf } from "./read-alerts.ts";
export type { AlertRule, Measure } from "./rule.ts";
export type { AlertsSource, KeptAlerts } from "./source.ts";
export type { Watch } from "./watch.ts";
export { keyOf } from "./watch.ts";
