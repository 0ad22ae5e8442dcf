/** Seeded bugs of the alert server. */

/** Trouble that goes on is called again each time it is seen. */
export const CALLS_AGAIN = "alerts_call_again";

/** An alert that is over is dropped from the book without being resolved. */
export const DROPS_ALERTS = "alerts_dropped";
