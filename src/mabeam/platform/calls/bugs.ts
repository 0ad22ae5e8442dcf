/** Seeded bugs of the hot calls. The roadmap's criteria catch them; no invariant does. */

export const CALL_BUGS = {
  ignoresFlags: "hot_calls_ignore_flags",
  statusIsEmpty: "status_read_is_empty",
  rosterIsStale: "roster_table_not_updated",
  listIsEmpty: "agent_list_is_empty",
  dropsCheckpoints: "checkpoints_not_cast",
  dropsEvents: "events_not_cast",
  dropsMetric: "task_metric_not_recorded",
  releasesOnlyLast: "barrier_releases_only_last",
} as const;
