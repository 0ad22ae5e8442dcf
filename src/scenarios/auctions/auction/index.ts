/** Auctions for GPU time: mechanisms, accounts and processes. */

export type { AuctioneerPlan, AuctioneerState } from "./auctioneer.ts";
export { readAuctioneer } from "./auctioneer.ts";
export type { BidderPlan, BidderState } from "./bidder.ts";
export { readBidder } from "./bidder.ts";
export type { Accounts, Book } from "./book.ts";
export { openBook, post, totalOf } from "./book.ts";
export type { PricePoint } from "./clock.ts";
export { type PastRound, ROUNDS_KEPT, readPastRound, type Shader } from "./history.ts";
export { drawJobs, VALUE_MAX } from "./jobs.ts";
export type { LedgerState } from "./ledger.ts";
export { readLedger } from "./ledger.ts";
export type { Award, Bid, Demand } from "./mechanism.ts";
export { isPackages, worthOf } from "./mechanism.ts";
export { sellPackages } from "./mechanisms/package-rules.ts";
export { AUCTIONEER, LEDGER } from "./names.ts";
export { HOURS, hourByHour, hoursWanted, type PackageBid, placesOf } from "./package.ts";
export { efficiency, jainIndex, optimalWelfare, revenue, welfare } from "./properties.ts";
export type { ClosedRound } from "./round.ts";
export { unitsWon } from "./round.ts";
export { isPackageRule, PACKAGE_RULES, RULES, type Rule, rulesLike } from "./rule-names.ts";
export { isClock, mechanismOf } from "./rules.ts";
export { priceCalledAtUs } from "./timetable.ts";
export { MARKET_GUESTS, MARKET_HALL, MARKET_MODULES } from "./tree.ts";
