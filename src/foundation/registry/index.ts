/** The process registry: namespaced process names with metadata, on a pluggable backend. */

export type {
  Access,
  LostName,
  Place,
  RegistryBackend,
  RegistryReads,
  Replication,
  Routing,
} from "./backend.ts";
export type { BackendName } from "./backends/backend-module.ts";
export { backendModule, backendNamed, backendsIn } from "./backends/backend-module.ts";
export { MAP_BACKEND } from "./backends/map-backend.ts";
export type { MetadataIndex } from "./backends/metadata-index.ts";
export { enterIndex, indexedKeys, leaveIndex } from "./backends/metadata-index.ts";
export { NAMESPACES_TABLE, TABLE_HOLDER } from "./backends/registry-tables.ts";
export type { TableState } from "./backends/table-backend.ts";
export { tableBackend } from "./backends/table-backend.ts";
export type { Metadata, MetadataValue, RegistryEntry } from "./entry.ts";
export { hasMetadata, isHeld } from "./entry.ts";
export { REGISTRY_EVENTS } from "./events.ts";
export { addPlace, dropPlace, HOLDERS_TABLE } from "./holders.ts";
export { REGISTRY_MODULES } from "./modules.ts";
export { freeName, TWO_HOLDERS } from "./registration.ts";
export type { Registration } from "./registry-client.ts";
export {
  findByMetadata,
  listEntries,
  lookup,
  lookupNow,
  register,
  registerAsync,
  unregister,
  updateMetadata,
} from "./registry-client.ts";
export {
  findEntries,
  getMetadata,
  isRegistered,
  registerAll,
  startLinkVia,
} from "./registry-conveniences.ts";
export { DEAD_HOLDERS } from "./registry-server.ts";
export type { RegistryState } from "./registry-state.ts";
export { PROCESS_REGISTRY } from "./registry-state.ts";
export { REGISTRY_SUPERVISOR, registryChild } from "./registry-supervisor.ts";
export { readHolders, readRegistry } from "./registry-view.ts";
export { giveUp } from "./replicating.ts";
