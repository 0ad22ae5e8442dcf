/** Names that the actions and the catalog need without loading the model. */

/** The coordinator, its state machine and the tag of its messages. */
export const FEDERATION = "federation";

export const AGGREGATORS = ["mean", "median", "trimmed_mean", "krum", "multi_krum"] as const;
export type Aggregator = (typeof AGGREGATORS)[number];

export const AGENTS_MAX = 200;

/** Seeded bugs. */
export const TRIMS_ONE_SIDE = "federated_trims_one_side";
export const KEEPS_LOCAL_MODEL = "federated_keeps_local_model";
