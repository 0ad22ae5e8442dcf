/**
 * The replicated state of all variables: what every server computes from the log, and what observers read.
 *
 * Bounded: the newest `PROPOSALS_KEPT` proposals, `VERSIONS_KEPT` versions of each variable, `EVIDENCE_KEPT` pieces of
 * evidence. Proposals that still run are never dropped.
 */

import { memoizeByObject } from "#beam/base/index.ts";
import { changeOf, isTerminal, type Proposal } from "./proposal.ts";
import type { VariableMetric, VariableSpec, VariableValue } from "./variable-spec.ts";

export type VersionRecord = {
  readonly version: number;
  readonly value: VariableValue;
  /** Log index that activated it: the fencing token. */
  readonly index: number;
  /** The proposal that created this version, or that it rolls back. Null for version 1. */
  readonly proposal: string | null;
  /**
   * For a rollback, the version whose value is restored. Otherwise null. The reason `guard` is a failed probation, and `warning` is
   * harm that showed later.
   */
  readonly rollback: { readonly to: number; readonly reason: "guard" | "warning" | "operator" } | null;
  /** The clock tick at which all agents switch. With 0, each switches as soon as it is notified. */
  readonly tick: number;
};

export type Variable = {
  readonly spec: VariableSpec;
  readonly value: VariableValue;
  readonly version: number;
  /** Index of the entry that activated this version. An action that carries a lower token is out of date. */
  readonly token: number;
  /** True when an operator allows no new proposals. */
  readonly isFrozen: boolean;
  /** Oldest first, up to the current version. */
  readonly history: readonly VersionRecord[];
};

/** An agent as the log knows it. It stays known when it is down, for its next incarnation. */
export type AgentRecord = {
  readonly agent: string;
  readonly incarnation: number;
  readonly weight: number;
  readonly node: number;
  readonly isUp: boolean;
  readonly index: number;
  /** Versions that this incarnation has acknowledged. Every agent starts at version 1, which needs no ack. */
  readonly applied: { readonly [variable: string]: number };
};

/** A record of a vote that was not counted, kept for auditing. */
export type Evidence = {
  readonly kind: "conflicting_vote" | "late_vote" | "stranger_vote" | "old_incarnation_vote";
  readonly proposal: string;
  readonly agent: string;
  readonly index: number;
};

export type VariablesState = {
  readonly variables: { readonly [name: string]: Variable };
  /** In the order in which they were opened. */
  readonly proposals: readonly Proposal[];
  /** How many have ever been opened. */
  readonly opened: number;
  readonly agents: { readonly [agent: string]: AgentRecord };
  readonly evidence: readonly Evidence[];
};

export const PROPOSALS_KEPT = 200;
export const VERSIONS_KEPT = 100;
const EVIDENCE_KEPT = 100;

export const NO_VARIABLES: VariablesState = {
  variables: {},
  proposals: [],
  opened: 0,
  agents: {},
  evidence: [],
};

/** The proposal with this id, newest first. */
export function findProposal(state: Pick<VariablesState, "proposals">, id: string): Proposal | undefined {
  return state.proposals.findLast((proposal) => proposal.id === id);
}

/**
 * Whether an earlier change of one of these variables is on probation. Replacing it would leave it unjudged, and the new
 * change could only be rolled back to it.
 */
export function awaitsProbation(
  { proposals }: Pick<VariablesState, "proposals">,
  { changes }: { readonly changes: readonly { readonly variable: string }[] },
): boolean {
  return proposals.some(
    (one) =>
      one.state === "active" &&
      (one.probation === "watching" || one.probation === "failed") &&
      changes.some(({ variable }) => changeOf(one, variable) !== undefined),
  );
}

/** The variable with this name, if declared. Safe for any string, including `__proto__`. */
export function variableOf(state: Pick<VariablesState, "variables">, name: string): Variable | undefined {
  return Object.hasOwn(state.variables, name) ? state.variables[name] : undefined;
}

/** The agent of this name, if the log knows it. */
export function agentOf(state: Pick<VariablesState, "agents">, agent: string): AgentRecord | undefined {
  return Object.hasOwn(state.agents, agent) ? state.agents[agent] : undefined;
}

export function withProposal(state: VariablesState, proposal: Proposal): VariablesState {
  const at = state.proposals.findLastIndex(({ id }) => id === proposal.id);
  const proposals = at >= 0 ? state.proposals.with(at, proposal) : trimmed([...state.proposals, proposal]);
  return { ...state, proposals };
}

export function withVariable(state: VariablesState, variable: Variable): VariablesState {
  return { ...state, variables: { ...state.variables, [variable.spec.name]: variable } };
}

export function withAgent(state: VariablesState, agent: AgentRecord): VariablesState {
  return { ...state, agents: { ...state.agents, [agent.agent]: agent } };
}

export function withEvidence(state: VariablesState, evidence: Evidence): VariablesState {
  return { ...state, evidence: [...state.evidence, evidence].slice(-EVIDENCE_KEPT) };
}

/** Agents that are up, in order of their names: the electorate of a proposal opened now. */
export function agentsUp(state: Pick<VariablesState, "agents">): readonly AgentRecord[] {
  return upAmong(state.agents);
}

const upAmong = memoizeByObject((agents: VariablesState["agents"]) =>
  sorted(agents).filter(({ isUp }) => isUp),
);

/** All known agents in order of their names. */
export function agentsOf({ agents }: Pick<VariablesState, "agents">): readonly AgentRecord[] {
  return sorted(agents);
}

/** All variables in order of their names. */
export function variablesOf({ variables }: Pick<VariablesState, "variables">): readonly Variable[] {
  return sorted(variables);
}

/** A cache of sorted lists: every node asks for them at every tick, and the records rarely change. */
const sorted = memoizeByObject(<T>(records: Readonly<Record<string, T>>): readonly T[] =>
  Object.keys(records)
    .sort()
    .map((name) => records[name] as T),
);

/** Drops the oldest finished proposals over the limit. */
function trimmed(proposals: readonly Proposal[]): readonly Proposal[] {
  let surplus = proposals.length - PROPOSALS_KEPT;
  if (surplus <= 0) return proposals;
  return proposals.filter((proposal) => surplus <= 0 || !isTerminal(proposal.state) || surplus-- <= 0);
}

/** The metric that votes on this proposal score, relative to its current value. Undefined for validation loss in nats. */
export function metricOf(
  state: VariablesState,
  { changes }: Pick<Proposal, "changes">,
): VariableMetric | undefined {
  const metric = changes.map(({ variable }) => variableOf(state, variable)?.spec.metric).find(Boolean);
  return metric && changes.length > 1 ? RELATIVE_COST : metric;
}

/** The metric for a proposal whose variables have different metrics. */
export const RELATIVE_COST: VariableMetric = { name: "relative cost", isMaximized: false };
