/** The names that the model, the actions and the seeded bugs share. */

/** A condition of every node: true while the agents may average their models, and absent until they first may. */
export const SHARING = "sharing_models";

/** Seeded bug: an agent takes sharing to be on once it has been on. */
export const KEEPS_SHARING = "specialist_keeps_sharing";
