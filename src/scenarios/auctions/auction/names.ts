/** The registered names of the auction's processes, separate from their code. */

/** Name of the module, of the registered process and of its record on disk. */
export const AUCTIONEER = "auctioneer";
export const LEDGER = "ledger";
/** Name of the module; each agent is registered under its own name. */
export const BIDDER = "bidder";
