/** The seeded bugs of the tuning loop. */

export const TUNING_BUGS = {
  leaseNeverExpires: "tuning_lease_never_expires",
  trialOnAllNodes: "tuning_trial_on_all_nodes",
  neverStopsEarly: "tuning_never_stops_early",
  believesLiars: "tuning_believes_liars",
  trimsHarm: "tuning_trims_harm",
  acceptsStale: "tuning_accepts_stale_evidence",
  keepsOldEvidence: "tuning_keeps_old_evidence",
  skipsProbation: "tuning_skips_probation",
  blamesWithoutControl: "tuning_blames_without_control",
  keepsRuinedModel: "tuning_keeps_ruined_model",
  forgetsHarm: "tuning_forgets_harm",
  ignoresOff: "tuning_ignores_off",
  ignoresSlos: "tuning_ignores_slos",

  alwaysWide: "tuning_always_wide",
  passesUnmeasured: "tuning_passes_unmeasured",
  forgetsFailures: "tuning_forgets_failures",
  forgetsGoodValues: "tuning_forgets_good_values",
  subtractsGain: "tuning_subtracts_gain",
  ignoresBound: "tuning_ignores_bound",
  dropsCure: "tuning_drops_cure",
  delaysCure: "tuning_delays_cure",
  ignoresOtherNodes: "tuning_ignores_other_nodes",
  countsEarlierRequests: "tuning_counts_earlier_requests",
  repeatsLosers: "tuning_repeats_losers",
  givesUp: "tuning_gives_up",
  /** No scenario of the catalog has a warm-up, coupled settings or silent losses, so a test shows these three with features of its own. */
  judgesWarmUp: "tuning_judges_warm_up",
  forgetsDirection: "tuning_forgets_direction",
  ignoresUnfinished: "tuning_ignores_unfinished",
  /** No scenario of the catalog has a shared resource, so a test finds this one in place of an invariant. */
  dismissesSpillover: "tuning_dismisses_spillover",
} as const;

export type HasDefect = (id: string) => boolean;
