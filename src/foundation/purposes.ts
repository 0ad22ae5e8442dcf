/** What the foundation's processes do, in one sentence each, by module. */

export const FOUNDATION_PURPOSES: Readonly<Record<string, string>> = {
  alerts: "Raises an alert when a metric crosses its threshold.",
  backend_monitor: "Checks the registry’s backend, and switches it when needed.",
  circuit_breakers: "Stops calls to a service that keeps failing.",
  config_server: "Validates the settings, and shares them with the other nodes.",
  consensus: "Agrees with the other nodes on one log of decisions, using Raft.",
  copy_keeper: "Starts and stops processes on this node for the distributed supervisor.",
  data_pool: "Lends a limited number of connections for loading data.",
  distributed_supervisor: "Keeps each of its children running on one node of the cluster.",
  event_store: "Keeps this node’s recent events in order.",
  feature_flags: "Holds the flags that switch the roadmap’s fixes on and off.",
  flagged_servers: "Moves servers under supervision, or out of it, when their flag changes.",
  health_monitor: "Checks that each service still answers.",
  process_registry: "Maps names to processes, so that others find them after a restart.",
  rate_limits: "Limits how often a service may be called.",
  registry_bench: "Runs the registry’s drills and benchmarks.",
  registry_tables: "Owns the registry’s tables, so that they survive a crash of the registry.",
  service_registry: "Lets processes look a service up, or wait for it.",
  telemetry: "Turns this node’s events into metrics.",
  test_runner: "Runs test suites on the live system.",
};
