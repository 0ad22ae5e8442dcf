/** A resource pool that lends a limited number of slots. */

export { poolChild, poolModule, withSlot } from "./pool.ts";
export type { PoolConfig, PoolState } from "./pool-state.ts";
