/** One stock sold by several replicas, under protocols with different guarantees. */

export { AGREEMENT_BUGS } from "./protocol.ts";
export type { ProtocolName } from "./protocol-names.ts";
export { PROTOCOL_NAMES, STRICT_PROTOCOLS } from "./protocol-names.ts";
export { REPLICA_MODULES, replicaChild } from "./replica.ts";
export { readReplica } from "./replica-state.ts";
