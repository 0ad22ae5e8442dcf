/** The hot calls, each with the flag that replaces it by a cast, a read table, a counter, a task or a pool. */

import type { Flag } from "./flag.ts";
import { SESSION_HOT_CALLS } from "./session-call-flags.ts";

export type Cure = "cast" | "read table" | "counter" | "task" | "pool";

export interface HotCall extends Flag {
  /** Its number in the roadmap. */
  readonly number: string;
  /** What the caller wants. */
  readonly operation: string;
  /** The registered name of the server that is the bottleneck. */
  readonly server: string;
  readonly cure: Cure;
}

const phase = 2;

export const HOT_CALLS = [
  {
    id: "roster_read_table",
    number: "H6",
    operation: "Read own status",
    server: "agent_manager",
    cure: "read table",
    phase,
    title: "Agent status from a read table",
    what: "An agent reads whether it should run from a table, instead of asking the agent manager.",
  },
  {
    id: "async_lifecycle",
    number: "H9",
    operation: "Start or stop an agent",
    server: "agent_manager",
    cure: "task",
    phase,
    title: "Lifecycle requests do not block",
    what: "The agent manager hands a request to the Raft log and goes on, instead of waiting for the commit.",
  },
  {
    id: "directory_read_table",
    number: "H10",
    operation: "List agents",
    server: "agent_directory",
    cure: "read table",
    phase,
    title: "Agent list from a read table",
    what: "The health monitor lists the agents from a table, instead of asking the directory.",
  },
  {
    id: "concurrent_requests",
    number: "H11",
    operation: "Ask a peer",
    server: "comms",
    cure: "task",
    phase,
    title: "Requests run concurrently",
    what: "Comms hands each request to a helper and goes on, instead of waiting for its answer.",
  },
  {
    id: "cast_notify",
    number: "H12",
    operation: "Send a checkpoint",
    server: "comms",
    cure: "cast",
    phase,
    title: "Notifications are cast",
    what: "An agent casts its checkpoint to the backups, instead of calling Comms to have it cast.",
  },
  {
    id: "variables_read_table",
    number: "H14",
    operation: "Read the variables",
    server: "variables",
    cure: "read table",
    phase,
    title: "Variables from a read table",
    what: "An agent picks its peer from a snapshot in a table, instead of asking the variables server.",
  },
  {
    id: "cast_events",
    number: "H15",
    operation: "Store an event",
    server: "event_store",
    cure: "cast",
    phase,
    title: "Events are cast",
    what: "Agents publish events through a buffer, instead of waiting for the event store.",
  },
  {
    id: "events_read_table",
    number: "H16",
    operation: "Query events",
    server: "event_store",
    cure: "read table",
    phase,
    title: "Event queries from a read table",
    what: "A query scans the events in the caller, instead of inside the event store.",
  },
  {
    id: "cast_telemetry",
    number: "H17",
    operation: "Record a metric",
    server: "telemetry",
    cure: "cast",
    phase,
    title: "Metrics are fire-and-forget",
    what: "An agent records each task's metric without waiting for the telemetry server.",
  },
  {
    id: "pool_checkout",
    number: "H18",
    operation: "Use a connection",
    server: "data_pool",
    cure: "pool",
    phase,
    title: "Connections are checked out",
    what: "A data load runs in the caller on a pooled connection, instead of inside the pool manager.",
  },
  {
    id: "limiter_table",
    number: "H19",
    operation: "Check the rate limit",
    server: "rate_limits",
    cure: "read table",
    phase,
    title: "Rate limit in a shared table",
    what: "A caller counts itself in a table, instead of asking the rate limiter.",
  },
  {
    id: "parallel_health_checks",
    number: "H20",
    operation: "Check health",
    server: "health_monitor",
    cure: "task",
    phase,
    title: "Health checks run in parallel",
    what: "The health monitor probes everything at once, instead of waiting for one answer after the other.",
  },
  ...SESSION_HOT_CALLS,
] as const satisfies readonly HotCall[];

/** A hot call is named by its flag. */
export type HotCallId = (typeof HOT_CALLS)[number]["id"];

export const CALL_FLAGS: readonly Flag[] = HOT_CALLS;
