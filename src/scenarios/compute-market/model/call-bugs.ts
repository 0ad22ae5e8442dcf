/** Seeded bugs of the economy's hot calls. The roadmap's criteria catch them; no invariant does. */

export const CALL_BUGS = {
  dropsBids: "bids_not_cast",
  marketIsEmpty: "market_read_is_empty",
  reputationIsEmpty: "reputation_read_is_empty",
  startsNoPricing: "pricing_task_not_started",
  cachesByKind: "pricing_cache_ignores_input",
} as const;
