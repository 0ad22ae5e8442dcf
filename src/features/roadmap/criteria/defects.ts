/** The seeded bugs that criteria must catch, each with what goes wrong. The faulty code asks for its name with `ctx.hasDefect`. */

export const CRITERION_DEFECTS: Readonly<Record<string, string>> = {
  // Registry
  // Supervision
  // Blocking calls
  hot_calls_ignore_flags:
    "Reads and casts go through their server as blocking calls, whatever their flags say.",
  checkpoints_not_cast: "An agent sends its checkpoint to no backup.",
  events_not_cast: "An agent drops its events instead of casting them to the event store.",
  task_metric_not_recorded: "An agent does not record the metric of a task.",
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
  // Operations
};
