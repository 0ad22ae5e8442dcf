/** What other folders may use of the markets: the auction rules, the accounts and the order book, without their processes. */

export { type Book, openBook, post, totalOf } from "./auction/book.ts";
export { type ClockKind, hear, openClock, saleOf, turn } from "./auction/clock.ts";
export { type Award, type Demand, isDemand, type Sale, worthOf } from "./auction/mechanism.ts";
export { efficiency } from "./auction/properties.ts";
export { isClock, mechanismOf } from "./auction/rules.ts";
export { EMPTY_BOOK, enter, match, type Order } from "./exchange/order-book.ts";
