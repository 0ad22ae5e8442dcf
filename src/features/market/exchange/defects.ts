/** Seeded bugs of the exchange. */

/** Of every trade one credit vanishes on its way to the seller. */
export const SHORTS_SELLER = "exchange_shorts_seller";

/** A letter that is sent again is carried out again. */
export const REPEATS_LETTER = "exchange_repeats_letter";

/** Who offers just the price that is asked is not served, and waits beside it. */
export const MISSES_EQUAL_PRICE = "exchange_misses_equal_price";

/** A new order is put before all others of its side, whatever its price. */
export const JUMPS_QUEUE = "exchange_jumps_queue";
