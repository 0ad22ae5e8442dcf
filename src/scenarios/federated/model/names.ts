/** Names that the actions and the catalog need without loading the model. */

/** The coordinator, its state machine and the tag of its messages. */
export const FEDERATION = "federation";

/** The tag of an update that a straggler holds back. */
export const STRAGGLE = "straggle";

export const AGGREGATORS = ["mean", "median", "trimmed_mean", "krum", "multi_krum"] as const;
export type Aggregator = (typeof AGGREGATORS)[number];

export const AGENTS_MAX = 200;

/** Seeded bugs. */
export const TRIMS_ONE_SIDE = "federated_trims_one_side";
export const KEEPS_LOCAL_MODEL = "federated_keeps_local_model";
export const WAITS_IN_LINE = "federated_update_waits_in_line";
