/** Coordination primitives: locks with leases and fencing tokens, barriers, and several state machines on one log. */

export { BARRIER_MACHINE } from "./barrier-machine.ts";
export type { Claim } from "./claim.ts";
export type { CompositeState } from "./composite.ts";
export { composeMachines } from "./composite.ts";
export { PRIMITIVE_EVENTS } from "./events.ts";
export type { LockState } from "./lock-machine.ts";
export { LOCK, LOCK_MACHINE } from "./lock-machine.ts";
export type { HeldLock, PrimitivesView } from "./primitives-client.ts";
export { acquireLock, awaitBarrier, readPrimitives, releaseLock } from "./primitives-client.ts";
export { LOCK_IGNORES_LEASE, PRIMITIVES, primitivesChild, primitivesModule } from "./primitives-server.ts";
export { holderViolationOf, overstayViolationOf, tokenViolationOf } from "./primitives-violation.ts";
