/** The size and pace of each team. */

export const WORKERS = 8;
/** The time per batch of a worker that is not slow. */
export const STEP_US = 100_000;
