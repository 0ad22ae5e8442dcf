/** Seeded bugs of the exchange. */

/** In every trade, the seller receives one credit too few. */
export const SHORTS_SELLER = "exchange_shorts_seller";

/** A resent request is executed again. */
export const REPEATS_LETTER = "exchange_repeats_letter";

/** An order at exactly the opposite side's price is not matched, and rests in the book. */
export const MISSES_EQUAL_PRICE = "exchange_misses_equal_price";

/** A new order is put before all others of its side, whatever its price. */
export const JUMPS_QUEUE = "exchange_jumps_queue";
