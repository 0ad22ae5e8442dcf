/** Door of the replicated registry: the backend of the process registry that shares names between nodes, and what must hold of it. */

export {
  KEEPS_LOST_NAME,
  MISSES_CHANGE,
  REPLICATED_BACKEND,
  replicatedBackend,
} from "./replicated-backend.ts";
export type { SharedNames } from "./violation.ts";
export { nameViolationOf, readSharedNames, replicaViolationOf, standingNames } from "./violation.ts";
