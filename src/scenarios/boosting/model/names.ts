/** Names that the actions share with the model. Parsers load this file for every scenario, so it imports nothing. */

/** Of the coordinator, of its table and its state machine, and the tag of its messages. */
export const BOOSTING = "boosting";

export const COUNTS_SHARD_TWICE = "boosting_counts_shard_twice";
export const SKIPS_LOST_SHARD = "boosting_skips_lost_shard";
export const STOPS_ON_TEST = "boosting_stops_on_test_rows";
export const NEVER_ASKS_AGAIN = "boosting_never_asks_again";
