/** Variables, proposals with each agent's evaluation and vote, and decision times. */

import type { Node } from "../../../engine/kernel/index.ts";
import {
  ballotOn,
  keyOfValues,
  type ProtocolName,
  type ProtocolResult,
  resultOf,
  valuesOf,
} from "../../mabeam/protocols/index.ts";
import {
  type Change,
  type Decision,
  metricOf,
  type Proposal,
  type ProposalState,
  type VariableMetric,
  type VariableSpec,
  type VariableValue,
} from "../../mabeam/variables/index.ts";
import type { AgentState, Evaluation } from "../model/agent-state.ts";
import { AGENT_MANAGER } from "../model/requests.ts";
import type { ManagerState, Timing } from "../model/roster-server.ts";
import { readAgentStates, readServerState, readTeam } from "./team.ts";

export interface VariableReading {
  readonly name: string;
  /** Type, bounds, `writers` and `conflictRule`. */
  readonly spec: VariableSpec;
  readonly value: VariableValue;
  readonly version: number;
  /** Running agents that use this version, and all running agents. */
  readonly appliedBy: number;
  readonly agents: number;
}

/** In the order in which they were declared. */
export function readVariableValues(nodes: readonly Node[]): readonly VariableReading[] {
  const team = readTeam(nodes);
  const states = [...readAgentStates(nodes, team).values()];
  return Object.values(team.variables).map(({ spec, value, version }) => {
    const appliedBy = states.filter(({ learnt }) => learnt.applied[spec.name]?.version === version).length;
    return { name: spec.name, spec, value, version, appliedBy, agents: states.length };
  });
}

export interface VoteReading {
  readonly agent: string;
  /** `late`: cast after the outcome was certain, so it is not in the tally. `silent`: never cast. */
  readonly stage: "evaluating" | "counted" | "late" | "silent";
  readonly decision: Decision | null;
  readonly reason: string | null;
  /** Null while evaluating, after a divergence, and once the agent has been restarted. */
  readonly evaluation: Evaluation | null;
}

export function readVote(proposal: Proposal, agent: string, state: AgentState | undefined): VoteReading {
  const counted = proposal.votes.find((vote) => vote.agent === agent);
  const isOpen = proposal.state === "open";
  const own =
    ballotOn(state?.participant, proposal) ?? state?.votes.find((one) => one.proposal === proposal.id);
  const vote = counted ?? (isOpen ? undefined : own);
  if (vote === undefined)
    return { agent, stage: isOpen ? "evaluating" : "silent", decision: null, reason: null, evaluation: null };
  const key = keyOfValues(valuesOf(proposal));
  const evaluation =
    state?.evaluations.find((one) => one.proposal === proposal.id && (one.values ?? key) === key) ?? null;
  return {
    agent,
    stage: counted ? "counted" : "late",
    decision: vote.decision,
    reason: vote.reason,
    evaluation,
  };
}

export interface ProposalReading {
  /** Also the correlation id of its events. */
  readonly id: string;
  readonly number: number;
  readonly changes: readonly Change[];
  /** What the voters measure, where that is not their validation loss. */
  readonly metric?: VariableMetric;
  /** An agent's name, or "user". */
  readonly by: string;
  readonly state: ProposalState;
  readonly protocol: ProtocolName;
  /** How a protocol other than `majority` came to its verdict. */
  readonly result: ProtocolResult | null;
  /** Counted votes. */
  readonly for: number;
  readonly against: number;
  /** Votes in favour that make a majority; 0 for a variable that changes without a vote. */
  readonly needed: number;
  readonly votes: readonly VoteReading[];
  /** Null when no running node has witnessed it. */
  readonly openedUs: number | null;
  readonly decidedUs: number | null;
}

/** The newest `limit` proposals, newest first. */
export function readProposals(
  nodes: readonly Node[],
  limit = Number.POSITIVE_INFINITY,
): readonly ProposalReading[] {
  const team = readTeam(nodes);
  const states = readAgentStates(nodes, team);
  const timings = readTimings(nodes);
  const newest = team.proposals.toReversed().slice(0, limit);
  return newest.map((proposal) => {
    const { id, number, changes, proposer, state, votes, electorate } = proposal;
    const metric = metricOf(team, proposal);
    const count = (decision: Decision): number => votes.filter((vote) => vote.decision === decision).length;
    return {
      id,
      number,
      changes,
      ...(metric && { metric }),
      by: proposerName(proposer),
      state,
      protocol: (proposal.protocol ?? "majority") as ProtocolName,
      result: resultOf(proposal) ?? null,
      for: count("accept"),
      against: count("reject"),
      needed: electorate.length === 0 ? 0 : Math.floor(electorate.length / 2) + 1,
      votes: electorate.map(({ agent }) => readVote(proposal, agent, states.get(agent))),
      openedUs: timings.get(id)?.openedUs ?? null,
      decidedUs: timings.get(id)?.decidedUs ?? null,
    };
  });
}

/** The variables server calls the user "person". */
export function proposerName(proposer: string): string {
  return proposer === "person" ? "user" : proposer;
}

/** From opening to decision, in µs, of the votes that have ended; oldest first. */
export function readDecisionTimesUs(nodes: readonly Node[]): readonly number[] {
  const timings = [...readTimings(nodes).values()].sort((a, b) => a.openedUs - b.openedUs);
  return timings.flatMap(({ openedUs, decidedUs }) => (decidedUs === null ? [] : [decidedUs - openedUs]));
}

/** The earliest times that any node has seen: one that was down or cut off learns of a proposal only later. */
function readTimings(nodes: readonly Node[]): ReadonlyMap<string, Timing> {
  const timings = new Map<string, Timing>();
  for (const node of nodes) {
    for (const timing of readServerState<ManagerState>(node, AGENT_MANAGER)?.timings ?? []) {
      const known = timings.get(timing.proposal) ?? timing;
      const ends = [known.decidedUs, timing.decidedUs].filter((atUs) => atUs !== null);
      const decidedUs = ends.length === 0 ? null : Math.min(...ends);
      timings.set(timing.proposal, {
        ...timing,
        openedUs: Math.min(known.openedUs, timing.openedUs),
        decidedUs,
      });
    }
  }
  return timings;
}
