/** The Foundation of the `platform` scenario: its processes, invariants and readers. */

export { ADDED_ALERT_RULES, alertRulesIn, conditionRule, SEARCH_STALLED } from "./alert-rules.ts";
export { FOUNDATION_CHECKERS } from "./invariants.ts";
export { PLATFORM_FOUNDATION_MODULES, withServiceBehaviour } from "./modules.ts";
export type { AlertRecord } from "./read-alerts.ts";
export { readAlertHistory } from "./read-alerts.ts";
export type { ConfigReading } from "./read-config.ts";
export { readConfig } from "./read-config.ts";
export type { EventTotals, NodeEvent } from "./read-events.ts";
export { readEventTotals, readStoredEvents } from "./read-events.ts";
export type { ServiceRow } from "./read-health.ts";
export { readHealth, readOtherServers, readServices } from "./read-health.ts";
export { platformFoundationChildren } from "./supervisor.ts";
