/** Shared data: vector clocks, and CRDT counters and registers. */

export { GROWING_COUNTER } from "./counters.ts";
export type { SharedDataView } from "./data-client.ts";
export { count, readOwnCount, readShared, readSharedData } from "./data-client.ts";
export { SHARED_DATA, sharedDataChild, sharedDataModule } from "./data-server.ts";
export { countViolationOf, growthViolationOf } from "./data-violation.ts";
export { SHARED_DATA_EVENTS } from "./events.ts";
export { itemValue } from "./kinds.ts";
export type { Mergeable } from "./mergeable.ts";
export type { Causality, VectorClock } from "./vector-clock.ts";
export { compareClocks, countOf, mergeClocks, NO_CLOCK, tick } from "./vector-clock.ts";
