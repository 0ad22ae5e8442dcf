/** Shared data: vector clocks, and CRDT counters and registers. */

export { GROWING_COUNTER } from "./counters.ts";
export type { SharedDataError, SharedDataView } from "./data-client.ts";
export { count, readShared, readSharedData } from "./data-client.ts";
export type { SharedDataConfig } from "./data-server.ts";
export { SHARED_DATA, sharedDataChild, sharedDataModule } from "./data-server.ts";
export { countViolationOf, growthViolationOf } from "./data-violation.ts";
export { SHARED_DATA_EVENTS } from "./events.ts";
export type { Item, Kind } from "./kinds.ts";
export { itemValue } from "./kinds.ts";
export type { Mergeable } from "./mergeable.ts";
export type { Causality, VectorClock } from "./vector-clock.ts";
export { compareClocks, covers, mergeClocks, NO_CLOCK, tick } from "./vector-clock.ts";
