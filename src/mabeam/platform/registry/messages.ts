/** Sentences for the events of the managed registry and its test bench. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { MANAGED_REGISTRY_EVENTS } from "#foundation/registry/switching/index.ts";
import type { BENCH_EVENTS } from "./events.ts";
import { DRILL_RESULTS } from "./faults.ts";

export const REGISTRY_MESSAGES = {
  "registry.migration_started": {
    importance: 2,
    operator: "The registry of {node} is moving {entries} entries from {from} to {to} ({cause}).",
  },
  "registry.cut_over": {
    importance: 3,
    operator: "The registry of {node} cut over from {from} to {to} after {durationUs}.",
  },
  "registry.rolled_back": {
    importance: 3,
    operator: "The registry of {node} rolled back from {to} to {from}, because {reason}.",
  },
  "registry.switch_refused": { importance: 3, operator: "The registry of {node} did not switch: {reason}." },
  "registry.health_changed": {
    importance: 2,
    operator: {
      by: "status",
      cases: { healthy: "The {backend} registry backend of {node} is healthy." },
      otherwise: "The {backend} registry backend of {node} is {status}: {reason}.",
    },
  },
  "registry.drill_finished": {
    importance: 3,
    operator: {
      by: "summary",
      cases: Object.fromEntries(
        DRILL_RESULTS.map(({ summary, text }) => [summary, `On {node} the registry drill ${text}.`]),
      ),
      otherwise: "Registry drill on {node}: {summary}.",
    },
  },
  "registry.storm_finished": { importance: 3, operator: "Lookup storm on {node}, {summary}." },
  "registry.cleanup_finished": { importance: 3, operator: "On {node} the {summary}." },
} as const satisfies MessagesFor<typeof MANAGED_REGISTRY_EVENTS & typeof BENCH_EVENTS>;
