/** English sentences for the events of the services of one node: registry, event store, telemetry, circuit breakers and alerts. */

import type { EventMessages } from "../../../engine/world/messages.ts";

export const SERVICES_MESSAGES: EventMessages = {
  "registry.registered": {
    novice: "On {node}, a process can now be found by the name {key}.",
    operator: "On {node}, {pid} is registered as {key} in {namespace}.",
  },
  "registry.metadata_updated": {
    novice: "On {node}, what is known about {key} has been updated.",
    operator: "On {node}, the metadata of {key} in {namespace} was replaced.",
  },
  "registry.unregistered": {
    novice: "On {node}, the name {key} is free again.",
    operator: "On {node}, {key} in {namespace} was unregistered, cause {cause}[: {reason}].",
  },
  "registry.name_taken": {
    novice: "On {node}, the name {key} was wanted but already belongs to another process.",
    operator: "On {node}, {pid} could not register {key} in {namespace}: {holder} holds it.",
  },
  "registry.name_lost": {
    importance: 3,
    novice: "On {node}, a process gives the name {key} up: another one has had it for longer.",
    operator: "On {node}, a process lost the name {key} in {namespace} to one on {winner:node}.",
  },
  "registry.recovered": {
    importance: 3,
    novice: "On {node}, the directory of names is back and still knows everybody.",
    operator: "On {node}, the process registry is back and has taken its entries over.",
  },
  "event_store.stored": {
    novice: "On {node}, {events:more event|more events} went into the history.",
    operator: "On {node}, the event store took {events:event|events}, newest sequence {newest}.",
  },
  "event_store.rejected": {
    novice: "On {node}, the history refused an event that was not in order.",
    operator: "On {node}, the event store rejected an event: {reason}[ (id {id})].",
  },
  "event_store.evicted": {
    novice: "On {node}, the oldest events were dropped from the history to make room.",
    operator: "On {node}, the event store evicted {events:event|events}; the oldest is now {oldest}.",
  },
  "event_store.buffer_overflowed": {
    novice: "On {node}, an event was lost: the history could not be reached and the waiting room was full.",
    operator: "On {node}, the event buffer of {source} overflowed: {dropped} dropped, policy {policy}.",
  },
  "telemetry.metrics_reset": {
    novice: "On {node}, all counters start from zero again.",
    operator: "On {node}, {series} metric series were emptied on request.",
  },
  "circuit.opened": {
    importance: 3,
    novice:
      "Too many calls of {node} to {name} have failed: it stops asking for a while and makes do without.",
    operator: "The circuit breaker of {name} on {node} opened; it refuses calls for {openUs}.",
  },
  "circuit.half_opened": {
    novice: "{node} tries one call to see whether {name} is back.",
    operator: "The circuit breaker of {name} on {node} is half-open: a trial call goes through.",
  },
  "circuit.closed": {
    importance: 3,
    novice: "{name} answers again, and {node} asks it as before.",
    operator: "The circuit breaker of {name} on {node} closed.",
  },
  "alerts.raised": {
    importance: 3,
    novice: {
      by: "when",
      cases: {
        below:
          "Somebody is woken ({rule}). {title}: only {value} {unit}, where {threshold} would be the least.",
      },
      otherwise: "Somebody is woken ({rule}). {title}: {value} {unit}, where {threshold} would be the most.",
    },
    operator:
      "Alert {rule} on {subject}: {title} at {value} {unit}, threshold {threshold} {unit}[, for {lastedUs}].",
  },
  "alerts.resolved": {
    novice: "What somebody was woken for ({rule}) is over after {lastedUs}.",
    operator: "Alert {rule} on {subject} resolved after {lastedUs}.",
  },
  "alerts.silenced": {
    importance: 2,
    novice: "For {silentUs} nobody is called for this: {title} ({subject}).",
    operator: "Alert {rule} on {subject} is silenced for {silentUs}.",
  },
  "alerts.threshold_changed": {
    importance: 2,
    novice: "From now on somebody is woken at another value ({rule}): {threshold} {unit}.",
    operator: "Rule {rule} has a new threshold: {threshold} {unit}.",
  },
};
