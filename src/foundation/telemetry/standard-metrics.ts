/** The foundation's own metrics. Higher layers pass theirs to the telemetry server together with these. */

import type { DeclaredEvents, EventName } from "#beam/kernel/index.ts";
import type { DeclaredMetric, MetricDefinition, MetricFields } from "./metric.ts";

const counter = <Name extends EventName>(
  id: string,
  title: string,
  event: Name,
  rest: Partial<MetricDefinition> & MetricFields<keyof DeclaredEvents[Name]> & { readonly hint: string },
): MetricDefinition => ({ id, title, event, kind: "counter", unit: "", ...rest });

const RAFT_METRICS: readonly MetricDefinition[] = [
  counter("raft.elections", "Elections", "raft.election_started", {
    hint: "Terms that a server began as candidate.",
  }),
  counter("raft.leaders", "Leaders elected", "raft.leader_elected", {
    hint: "Elections that ended with a leader.",
  }),
  {
    id: "raft.leaderless_ms",
    title: "Time without a leader",
    hint: "From the old leader's last heartbeat to the election of the new one.",
    kind: "histogram",
    unit: "ms",
    event: "raft.leader_elected",
    value: "waitedUs",
    divideBy: 1000,
  } satisfies DeclaredMetric,
  counter("raft.entries_committed", "Entries committed", "raft.committed", {
    hint: "Log entries that servers learned to be committed; each server counts its own.",
    value: "entries",
  }),
];

const REGISTRY_METRICS: readonly MetricDefinition[] = [
  counter("registry.registrations", "Registrations", "registry.registered", {
    hint: "Names registered to a process.",
    labels: ["namespace"],
  }),
  counter("registry.holders_lost", "Unregistered on exit", "registry.unregistered", {
    hint: "Names released because their process exited. This is normal for short-lived processes.",
    only: ["cause", "down"],
  }),
  counter("registry.conflicts", "Name conflicts", "registry.name_taken", {
    hint: "Registrations refused because another living process holds the name.",
  }),
];

const EVENT_STORE_METRICS: readonly MetricDefinition[] = [
  counter("event_store.stored", "Events stored", "event_store.stored", {
    hint: "Events appended to the store; a batch of ten counts as ten.",
    value: "events",
  }),
  counter("event_store.rejected", "Events rejected", "event_store.rejected", {
    hint: "Events the store refused.",
    labels: ["reason"],
  }),
  counter("event_store.evicted", "Events evicted", "event_store.evicted", {
    hint: "Oldest events removed from the in-memory store.",
    value: "events",
  }),
];

/** Metrics fed by the events of the foundation's modules. */
export const STANDARD_METRICS: readonly MetricDefinition[] = [
  ...RAFT_METRICS,
  ...REGISTRY_METRICS,
  ...EVENT_STORE_METRICS,
];
