/** Names that the actions and the catalog need without loading the model. */

/** Tag of `[SET_BATTERY, percent, inputSeq]` to an agent. */
export const SET_BATTERY = "set_battery";

/** The seeded bugs. */
export const IGNORES_BATTERY = "edge_ignores_battery";
export const IGNORES_MEMORY = "edge_ignores_memory";
export const SYNC_NEVER_RETRIED = "edge_sync_never_retried";
export const SYNCS_EVERY_TICK = "edge_syncs_every_tick";
export const COUNTS_OLD_SYNC = "edge_counts_old_sync";
