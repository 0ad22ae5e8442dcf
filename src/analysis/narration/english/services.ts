/** English sentences for the events of the services of one node: registry, event store, telemetry, circuit breakers and alerts. */

import type { DeclaredMessages } from "#beam/world/messages.ts";

export const SERVICES_MESSAGES: DeclaredMessages = {
  "registry.registered": {
    novice: "On {node}, a process can now be found by the name {key}.",
    operator: "On {node}, {pid} is registered as {key} in {namespace}.",
  },
  "registry.metadata_updated": {
    novice: "On {node}, the details stored for {key} have been updated.",
    operator: "On {node}, the metadata of {key} in {namespace} was replaced.",
  },
  "registry.unregistered": {
    novice: "On {node}, the name {key} is free again.",
    operator: "On {node}, {key} in {namespace} was unregistered, cause {cause}[: {reason}].",
  },
  "registry.name_taken": {
    novice: "On {node}, the name {key} could not be registered: another process has it.",
    operator: "On {node}, {pid} could not register {key} in {namespace}: {holder} holds it.",
  },
  "registry.name_lost": {
    importance: 3,
    novice: "On {node}, a process loses the name {key}: another one registered it first.",
    operator: "On {node}, a process lost the name {key} in {namespace} to one on {winner:node}.",
  },
  "registry.recovered": {
    importance: 3,
    novice: "On {node}, the process registry has restarted and still has all its names.",
    operator: "On {node}, the process registry restarted and recovered its entries.",
  },
  "event_store.stored": {
    novice: "On {node}, the event store saved {events:more event|more events}.",
    operator: "On {node}, the event store appended {events:event|events}, newest sequence {newest}.",
  },
  "event_store.rejected": {
    novice: "On {node}, the event store rejected an invalid event.",
    operator: "On {node}, the event store rejected an event: {reason}[ (id {id})].",
  },
  "event_store.evicted": {
    novice: "On {node}, the event store dropped its oldest events to make room.",
    operator: "On {node}, the event store evicted {events:event|events}; the oldest is now {oldest}.",
  },
  "event_store.buffer_overflowed": {
    novice: "On {node}, an event was lost: the event store was unreachable and the buffer was full.",
    operator: "On {node}, the event buffer of {source} overflowed: {dropped} dropped, policy {policy}.",
  },
  "telemetry.metrics_reset": {
    novice: "On {node}, all counters start from zero again.",
    operator: "On {node}, {series} metric series were reset on request.",
  },
  "circuit.opened": {
    importance: 3,
    novice: "Too many calls from {node} to {name} have failed: it stops calling for a while.",
    operator: "The circuit breaker of {name} on {node} opened; it refuses calls for {openUs}.",
  },
  "circuit.half_opened": {
    novice: "{node} tries one call to see whether {name} is back.",
    operator: "The circuit breaker of {name} on {node} is half-open: a trial call goes through.",
  },
  "circuit.closed": {
    importance: 3,
    novice: "{name} is responding again, and {node} resumes calling it.",
    operator: "The circuit breaker of {name} on {node} closed.",
  },
  "alerts.raised": {
    importance: 3,
    novice: {
      by: "when",
      cases: {
        below: "An alert is firing ({rule}). {title}: {value}[ {unit}], below the threshold of {threshold}.",
      },
      otherwise:
        "An alert is firing ({rule}). {title}: {value}[ {unit}], above the threshold of {threshold}.",
    },
    operator:
      "Alert {rule} on {subject}: {title} at {value}[ {unit}], threshold {threshold}[ {unit}][, for {lastedUs}].",
  },
  "alerts.resolved": {
    novice: "The alert ({rule}) has cleared after {lastedUs}.",
    operator: "Alert {rule} on {subject} resolved after {lastedUs}.",
  },
  "alerts.silenced": {
    importance: 2,
    novice: "This alert is muted for {silentUs}: {title} ({subject}).",
    operator: "Alert {rule} on {subject} is silenced for {silentUs}.",
  },
  "alerts.threshold_changed": {
    importance: 2,
    novice: "The alert ({rule}) now fires at {threshold} {unit}.",
    operator: "Rule {rule} has a new threshold: {threshold} {unit}.",
  },
};
