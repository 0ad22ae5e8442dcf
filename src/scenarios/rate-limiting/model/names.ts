/** Names that the actions and the catalog need without loading the model. */

export const GATEWAY = "gateway";

/** The seeded bug. */
export const KEY_PER_REQUEST = "rate_limit_key_per_request";
