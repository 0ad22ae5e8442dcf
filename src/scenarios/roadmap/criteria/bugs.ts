/** The seeded bugs that criteria must catch, each with what goes wrong. The faulty code asks for its name with `ctx.hasDefect`. */

import type { MeasuredBugs } from "#analysis/seeded-bug.ts";

export const CRITERION_BUGS: MeasuredBugs = {
  // Registry
  registry_lookup_bypasses_backend: "A lookup reads a table directly, instead of asking the backend.",
  registry_stale_cache: "A write does not invalidate the lookup cache.",
  registry_cuts_over_early: "A backend switch cuts over before it has copied the entries.",
  registry_two_holders: "A registration overwrites a live one.",
  // Supervision
  monitors_start_unlinked: "The monitors are started without a link to their supervisor.",
  helpers_never_restarted: "The helpers' supervisor does not restart one that has crashed.",
  round_skips_barrier: "An agent asks for the average of a round without waiting at the barrier.",
  helpers_skip_supervisor: "Helpers are spawned without their supervisor.",
  // Blocking calls
  hot_calls_ignore_flags:
    "Reads and casts go through their server as blocking calls, whatever their flags say.",
  checkpoints_not_cast: "An agent sends its checkpoint to no backup.",
  events_not_cast: "An agent drops its events instead of casting them to the event store.",
  task_metric_not_recorded: "An agent does not record the metric of a task.",
  barrier_releases_only_last:
    "The gossip barrier sends its release event only to the last agent that arrived.",
  status_read_is_empty: "A read of an agent's status finds nothing.",
  agent_list_is_empty: "The list of a node's agents is always empty.",
  roster_table_not_updated: "The agent manager never updates a row of its read table.",
  comms_requests_not_sent: "A helper of Comms answers a request to a peer with an error, and never sends it.",
  bids_not_cast: "A bidder never casts its bid to the auction.",
  market_read_is_empty: "A read of the market data finds nothing.",
  reputation_read_is_empty: "A read of the reputations finds nothing.",
  pricing_task_not_started: "The pricing calculator accepts a request, and starts no task for it.",
  pricing_cache_ignores_input: "The pricing calculator caches a price by its kind, whatever the input.",
  protocol_session_not_started: "The protocol engine starts no session for a proposal.",
  orchestrator_refuses_rounds: "The orchestrator refuses every round as already running.",
  // Testing
  event_store_slows_down: "After 500 events, the event store takes 300 times as long for each.",
  event_wait_gives_up_early: "A test that waits for a message gives up as early as one that sleeps.",
  fixture_leaks_process: "Each test server leaves a process behind that has no name.",
  tests_share_namespace: "The tests of a node register their servers in one namespace.",
  rewind_skips_network: "A rewind does not restore the state of the network.",
  // Operations
  placement_never_fails_over: "The agents of a lost node are never started elsewhere.",
  placement_keeps_fenced_copies:
    "After a partition, a node keeps running agents that were restarted elsewhere.",
  coordination_monitor_restarts_clock:
    "Each look at a proposal restarts its clock, so nobody is ever overdue.",
  agents_drop_proposal_events: "Agents store no event for their votes and updates.",
  telemetry_overwrites_series: "A new value replaces its metric series, instead of being added to it.",
  health_ignores_timeout: "A health check never times out.",
  alerts_call_again: "A firing alert notifies again at every evaluation.",
  health_skips_other_servers: "Only the listed services are health-checked, and no other server.",
  search_needs_registry: "While the registry hangs no agent gets a turn to experiment, so the search stops.",
  learning_rate_vanishes: "Agents train with a learning rate of 1e-12.",
};
