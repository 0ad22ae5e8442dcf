/** A continuous double auction for future GPU hours. */

export type { Clearing, Trade } from "./clearing.ts";
export { EXCHANGE_EVENTS } from "./events.ts";
export type { EngineState, TraderSeat } from "./matching-engine.ts";
export { readEngine } from "./matching-engine.ts";
export type { Account } from "./messages.ts";
export { MATCHING_ENGINE, STRATEGIES, TRADER } from "./names.ts";
export { hasPriority, type Order, type OrderBook } from "./order-book.ts";
export type { Strategy } from "./strategies.ts";
export type { TraderPlan, TraderState } from "./trader.ts";
export { readTrader } from "./trader.ts";
export { EXCHANGE_HALL, EXCHANGE_MODULES, TRADING_DESK } from "./tree.ts";
export { gainOf, PERIOD_US } from "./workload.ts";
