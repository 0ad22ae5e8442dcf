/** Names that the actions and the catalog need without loading the model. */

/** Each is a module and its registered process. The registry's is also its table and its state machine. */
export const MODEL_REGISTRY = "model_registry";
export const GATEWAY = "inference_gateway";
export const CLIENT = "inference_client";
export const SOURCE_PUBLISHER = "model_publisher";
export const BALANCER = "inference_balancer";
export const REPLICAS = { stable: "stable_replica", canary: "canary_replica" } as const;

export type Track = keyof typeof REPLICAS;
export const TRACKS: readonly Track[] = ["stable", "canary"];

/** What is wrong with a version that a user deploys. */
export const FLAWS = ["bad", "slow", "corrupt"] as const;
export type Flaw = (typeof FLAWS)[number];

/** The stable version needs traffic too, as the baseline. */
export const CANARY_TESTS = ["threshold", "sequential"] as const;
export type CanaryTest = (typeof CANARY_TESTS)[number];

export const CANARY_PERCENT = { min: 1, max: 50 } as const;
export const REQUESTS_PER_SECOND_MAX = 2_000;
/** Of the traffic, in the picture of the Serving page. */
export const SECONDS_SHOWN = 24;

/** The seeded bugs. */
export const MIXES_UP_BATCH = "serving_mixes_up_batch";
export const CACHES_ROUTE = "serving_caches_route";
export const CACHES_SETTINGS = "serving_caches_settings";
export const KEEPS_ONE_REQUEST = "serving_keeps_one_request";
export const OVERWRITES_VERSION = "serving_overwrites_version";
export const DRAIN_DOES_NOT_WAIT = "serving_drain_does_not_wait";
export const FORGETS_UNANSWERED = "serving_forgets_unanswered";
export const HIDES_LATE = "serving_hides_late";
export const IGNORES_VERDICT = "serving_ignores_verdict";
export const KEEPS_STALE_SCORE = "serving_keeps_stale_score";
