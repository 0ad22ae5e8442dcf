/** Door of the pool: so many slots, lent to those who do the work themselves. */

export type { PoolReading } from "./pool.ts";
export { poolChild, poolModule, readPool, withSlot } from "./pool.ts";
export type { PoolConfig } from "./pool-state.ts";
