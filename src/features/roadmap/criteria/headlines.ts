/** The criteria that the chart shows, two for each phase, each named by what is counted. */

export const HEADLINES: Readonly<Record<string, string>> = {
  backend_delegation: "Registry operations that reach the backend",
  monitors_restart: "Killed servers that come back",
  cast_instead_of_call: "Blocking calls replaced by casts",
  cqrs_reads: "Correct reads in 1 ms while a server stalls",
  primitives_supervised: "Operations lost when a helper crashes",
  test_cleanup: "Leftovers after a test run",
  distributed_supervision: "Agents lost when 1 of 3 machines crashes",
  automated_alerts: "Time until a hung service raises an alert",
};
