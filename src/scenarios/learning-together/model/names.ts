/** The names that the model, the actions and the seeded bugs share. */

/**
 * The name of a condition (a flag that actions set on every node). It is true while agents may average their models, and absent
 * before that.
 */
export const SHARING = "sharing_models";

/** Seeded bug: once sharing has been on, an agent treats it as on for ever. */
export const KEEPS_SHARING = "specialist_keeps_sharing";
