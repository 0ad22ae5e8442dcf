/** Names that the actions and the catalog need without loading the model. */

/** The coordinator, its state machine and the tag of its messages. */
export const AUTOML = "automl";

export const SELECTIONS = ["vote", "auction"] as const;
export type Selection = (typeof SELECTIONS)[number];

/** `mixed` varies good pipelines and draws new ones. `evolution` starts from a weak pipeline and only varies. */
export const STRATEGIES = ["mixed", "evolution"] as const;
export type Strategy = (typeof STRATEGIES)[number];

export const ROUNDS_MAX = 50;

/** Seeded bugs. */
export const SCALER_SEES_TEST = "automl_scaler_sees_test";
export const VALIDATES_ON_TEST = "automl_validates_on_test";
export const SELECTS_FIRST = "automl_selects_first";
