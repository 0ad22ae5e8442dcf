/** Seeded bugs of the alert server. */

/** A continuing breach raises a new alert at every evaluation. */
export const CALLS_AGAIN = "alerts_call_again";

/** An alert that has recovered is dropped without being resolved. */
export const DROPS_ALERTS = "alerts_dropped";
