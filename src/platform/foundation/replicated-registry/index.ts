/** The registry backend that shares names between nodes, and its invariants. */

export {
  KEEPS_LOST_NAME,
  MISSES_CHANGE,
  REPLICATED_BACKEND,
  replicatedBackend,
} from "./replicated-backend.ts";
export type { SharedNames } from "./violation.ts";
export { nameViolationOf, readSharedNames, replicaViolationOf, standingNames } from "./violation.ts";
