/** Names that the actions and the catalog need without loading the model. */

/** The tag of messages to an agent's memory. */
export const MEMORY = "memory";

/** Seeded bugs. */
export const LOST_ON_RESTART = "memory_lost_on_restart";
export const SEARCHES_NEWEST_ONLY = "memory_searches_newest_only";
