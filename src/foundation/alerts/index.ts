/** Threshold alerts over a node's metrics: rules and the alert server. */

export { ALERT_ACTIONS } from "./actions.ts";
export { alertsChild, alertsModule, createAlertsModule } from "./alert-server.ts";
export { ALERTS } from "./alerts-state.ts";
export { ring } from "./bell.ts";
export type { Alert, AlertBook } from "./book.ts";
export { ALERT_CHECKERS } from "./checkers.ts";
export { ALERT_EVENTS } from "./events.ts";
export type { AlertsReading } from "./read-alerts.ts";
export { readAlertServers, thresholdsOf, valuesOf } from "./read-alerts.ts";
export type { AlertRule } from "./rule.ts";
export type { AlertsSource, KeptAlerts } from "./source.ts";
