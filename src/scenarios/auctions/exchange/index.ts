/** A continuous double auction for future GPU hours. */

export type { Clearing } from "./clearing.ts";
export type { EngineState } from "./matching-engine.ts";
export { readEngine } from "./matching-engine.ts";
export { MATCHING_ENGINE, STRATEGIES } from "./names.ts";
export { hasPriority, type Order } from "./order-book.ts";
export type { TraderPlan, TraderState } from "./trader.ts";
export { readTrader } from "./trader.ts";
export { EXCHANGE_HALL, EXCHANGE_MODULES, TRADING_DESK } from "./tree.ts";
export { gainOf, PERIOD_US } from "./workload.ts";
