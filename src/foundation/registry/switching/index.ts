/** A process registry whose backend is monitored and can be switched under load, and the backends to switch between. */

export { backupOwner, countLegacyNames } from "../backends/legacy-backend.ts";
export { optimisedBackend } from "../backends/optimised-backend.ts";
export { partitionedBackend } from "../backends/partitioned-backend.ts";
export { BACKEND_MONITOR, orderMessage } from "./backend-monitor.ts";
export {
  copiesMatchOwner,
  failsOverOnlyWhenSick,
  keepsMetadata,
  losesNoEntry,
  oneSourceOfTruth,
} from "./checkers.ts";
export type { Order } from "./commands.ts";
export { MANAGED_REGISTRY_EVENTS } from "./events.ts";
export { cleanUpNamespace, namespaceCleanupModule } from "./namespace-cleanup.ts";
export { COUNTERS_TABLE } from "./route.ts";
export type { RegistryStatus } from "./status.ts";
export { readClusterNames, readRegistryStatus } from "./status.ts";
export { managedRegistryChild, managedRegistryModules } from "./supervisor.ts";
