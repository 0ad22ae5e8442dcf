/** The behaviour that every service of the platform follows, and the order in which services start. */

export type {
  Condition,
  HealthCheck,
  HealthStatus,
  ServiceHooks,
  Settings,
  SettingValue,
} from "./behaviour.ts";
export { asService, CONFIG_SERVER, HEALTHY, isService, SERVICE_REGISTRY, tellService } from "./behaviour.ts";
export { shouldBypass } from "./bypass.ts";
export { SERVICE_EVENTS } from "./events.ts";
export { installDiskWatch, isDiskRefusing, mayWrite, tryPersist, writeUnlessRefused } from "./persist.ts";
export {
  countOnNode,
  createServiceTable,
  isUnresponsive,
  keepOnNode,
  keptOnNode,
  markUnresponsive,
  readKeptOnNode,
  readNodeCounter,
  readRestarts,
  recentRestartsUs,
} from "./service-table.ts";
export type { ServiceSpec } from "./start-order.ts";
export { startOrder } from "./start-order.ts";
