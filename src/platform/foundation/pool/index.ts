/** A resource pool that lends a limited number of slots. */

export type { PoolReading } from "./pool.ts";
export { poolChild, poolModule, readPool, withSlot } from "./pool.ts";
export type { PoolConfig, PoolState } from "./pool-state.ts";
