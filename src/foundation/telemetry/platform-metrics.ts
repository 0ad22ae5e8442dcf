/**
 * The metrics of the agent layer: agents, tasks, proposals and votes. They are plain data, passed to the telemetry server when a
 * node is assembled. This layer knows the events' names but not the code that emits them.
 *
 * `foundation.test.ts` compares names and fields with the catalogues of the modules that declare them.
 */

import type { DeclaredMetric } from "./metric.ts";

type Facts = Partial<DeclaredMetric> & Pick<DeclaredMetric, "id" | "title" | "hint" | "event">;

const counter = (facts: Facts): DeclaredMetric => ({ kind: "counter", unit: "", ...facts });

const PROPOSAL_METRICS: readonly DeclaredMetric[] = [
  counter({
    id: "proposals.opened",
    title: "Proposals opened",
    hint: "Changes of a variable that were put to the vote.",
    event: "variables.proposal_opened",
  }),
  counter({
    id: "proposals.decided",
    title: "Proposals decided",
    hint: "Finished votes, by outcome.",
    event: "variables.proposal_decided",
    labels: ["state"],
  }),
  counter({
    id: "proposals.refused",
    title: "Proposals refused",
    hint: "Proposals refused without a vote.",
    event: "variables.proposal_refused",
  }),
  counter({
    id: "proposals.votes",
    title: "Votes",
    hint: "Votes that were counted, by decision.",
    event: "variables.vote_cast",
    labels: ["decision"],
  }),
  {
    id: "proposals.decision_ms",
    title: "Time to decision",
    hint: "From opening a proposal to its decision, measured on the leader.",
    kind: "histogram",
    unit: "ms",
    event: "variables.proposal_decided",
    since: { event: "variables.proposal_opened", by: "proposal" },
    divideBy: 1000,
  },
  {
    id: "proposals.settle_ms",
    title: "Time to settle",
    hint: "From activating a value until every live agent uses it.",
    kind: "histogram",
    unit: "ms",
    event: "variables.settled",
    since: { event: "variables.activated", by: "proposal" },
    divideBy: 1000,
  },
];

const AGENT_METRICS: readonly DeclaredMetric[] = [
  counter({
    id: "agents.tasks",
    title: "Tasks finished",
    hint: "Training tasks that agents have finished.",
    event: "agent.task_finished",
    labels: ["agent"],
  }),
  {
    id: "agents.task_interval_ms",
    title: "Time between tasks",
    hint: "From one finished task of an agent to its next: training, waiting and voting together.",
    kind: "histogram",
    unit: "ms",
    event: "agent.task_finished",
    since: { event: "agent.task_finished", by: "agent" },
    divideBy: 1000,
  },
  {
    id: "agents.loss",
    title: "Training loss",
    hint: "Mean loss of a task in nats, over all agents and tasks; a diverged task has none.",
    kind: "histogram",
    unit: "nats",
    event: "agent.task_finished",
    value: "loss",
  },
  {
    id: "agents.accuracy",
    title: "Validation accuracy",
    hint: "Fraction of validation examples that an agent's model classifies correctly.",
    kind: "gauge",
    unit: "share",
    event: "agent.evaluated",
    value: "accuracy",
    labels: ["agent"],
  },
  counter({
    id: "agents.failures",
    title: "Agents failed",
    hint: "Crashes of agents.",
    event: "agent.failed",
    labels: ["agent"],
  }),
  counter({
    id: "agents.divergences",
    title: "Divergences",
    hint: "Training tasks whose weights diverged.",
    event: "agent.diverged",
    labels: ["agent"],
  }),
];

/** To be put into the `metrics` of `platformFoundationChildren`. */
export const PLATFORM_METRICS: readonly DeclaredMetric[] = [...PROPOSAL_METRICS, ...AGENT_METRICS];
