/** What the action and the view need of the limited branch of `let-it-crash`, without loading the scenario. */

/** The worker's module and child id, and its registered name where it has no crash loop. */
export const FAULTY = "faulty";

/** The time over which its supervisor counts restarts. */
export const INTENSITY_PERIOD_S = 5;
