/** What the processes of a market are called, apart from the code behind them. */

/** Name of the module, of the registered process and of its record on disk. */
export const AUCTIONEER = "auctioneer";
export const LEDGER = "ledger";
/** Name of the module; each agent is registered under its own name. */
export const BIDDER = "bidder";
