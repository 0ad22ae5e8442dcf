/** The registry backend that shares names between nodes, and its invariants. */

export { bestClaim, isAt, type Replica, standingClaims } from "./replicas.ts";
export {
  hearPeer,
  KEEPS_LOST_NAME,
  MISSES_CHANGE,
  presentReplicas,
  REPLICATED_BACKEND,
  type ReplicatedState,
  replicatedBackend,
  sendBeat,
  writeChange,
} from "./replicated-backend.ts";
export type { SharedNames } from "./violation.ts";
export { nameViolationOf, readSharedNames, replicaViolationOf, standingNames } from "./violation.ts";
