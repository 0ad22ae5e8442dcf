/** Seeded bugs of the auction. */

/** A payment leaves the account of its agent and never reaches the treasury. */
export const LOSES_PAYMENTS = "ledger_loses_payments";

/** A round that is sent again is booked again. */
export const BOOKS_AGAIN = "ledger_books_again";

/** The auctioneer sells one unit more than the supply. */
export const OVERSELLS = "auctioneer_oversells";

/** Winners pay for every unit they have asked for, not only for those they get. */
export const CHARGES_WANTED = "auctioneer_charges_wanted";
