/**
 * Display text of the built-in metrics.
 *
 * A definition is stored in the node's metric table, so its title and hint are part of the state hash and cannot be
 * reworded. Readers show this text instead.
 */

import type { MetricDefinition } from "./metric.ts";

const DISPLAY_TEXT = new Map<string, { readonly title?: string; readonly hint?: string }>([
  ["telemetry.unusable_values", { title: "Invalid measurements" }],
  ["proposals.decided", { hint: "Finished votes, by outcome." }],
  ["proposals.refused", { hint: "Proposals refused without a vote." }],
  [
    "proposals.decision_ms",
    { title: "Time to decision", hint: "From opening a proposal to its decision, measured on the leader." },
  ],
  ["proposals.settle_ms", { hint: "From activating a value until every live agent uses it." }],
  [
    "agents.accuracy",
    {
      title: "Validation accuracy",
      hint: "Fraction of validation examples that an agent's model classifies correctly.",
    },
  ],
  ["agents.divergences", { hint: "Training tasks whose weights diverged." }],
  ["raft.leaderless_ms", { hint: "From the old leader's last heartbeat to the election of the new one." }],
  ["registry.registrations", { hint: "Names registered to a process." }],
  [
    "registry.holders_lost",
    {
      title: "Unregistered on exit",
      hint: "Names released because their process exited. This is normal for short-lived processes.",
    },
  ],
  ["event_store.stored", { hint: "Events appended to the store; a batch of ten counts as ten." }],
  ["event_store.evicted", { hint: "Oldest events removed from the in-memory store." }],
]);

export function withDisplayText(definition: MetricDefinition): MetricDefinition {
  const text = DISPLAY_TEXT.get(definition.id);
  return text === undefined ? definition : { ...definition, ...text };
}
