/** Variables, proposals with each agent's evaluation and vote, and decision times. */

import { type Node, readObservations } from "../../../engine/kernel/index.ts";
import {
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
  whyWithoutVote,
} from "../../mabeam/variables/index.ts";
import type { AgentState, Evaluation } from "../model/agent-state.ts";
import type { Timing } from "../model/roster-server.ts";
import { CAST_VOTES, type CastVote, VOTE_TIMINGS } from "../model/vote-record.ts";
import { readAgentStates, readTeam } from "./team.ts";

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
  /** Null until the vote is cast, and after a divergence. */
  readonly evaluation: Evaluation | null;
}

/** A vote that is cast later than this after the decision is not shown, so that the record of a decision comes to rest. */
const LATE_WITHIN_US = 2_000_000;

/** One for each elector. A vote that is shown stays as it is, whatever happens to its agent. */
export function readVotes(
  nodes: readonly Node[],
  proposal: Proposal,
  states: ReadonlyMap<string, AgentState>,
): readonly VoteReading[] {
  const isOpen = proposal.state === "open";
  const closesUs = (readTimes(nodes, proposal.number).decidedUs ?? Number.POSITIVE_INFINITY) + LATE_WITHIN_US;
  const isClosed = nodes.some(({ nowUs }) => nowUs > closesUs);
  const values = keyOfValues(valuesOf(proposal));
  const cast = readObservations<CastVote>(nodes, CAST_VOTES, proposal.number)
    .filter((vote) => vote.values === values && vote.atUs <= closesUs)
    .sort((a, b) => b.atUs - a.atUs);
  const firstBy = new Map(cast.map((vote) => [vote.agent, vote]));
  const isMeasuring = (agent: string): boolean =>
    states
      .get(agent)
      ?.jobs.some(({ result }) => result.kind === "vote" && result.proposal.id === proposal.id) === true;
  return proposal.electorate.map(({ agent }): VoteReading => {
    const counted = proposal.votes.find((vote) => vote.agent === agent);
    const own = firstBy.get(agent);
    const vote = counted ?? (isOpen ? undefined : own);
    if (vote === undefined) {
      const stage = isOpen || (!isClosed && isMeasuring(agent)) ? "evaluating" : "silent";
      return { agent, stage, decision: null, reason: null, evaluation: null };
    }
    const { decision, reason } = vote;
    return {
      agent,
      stage: counted ? "counted" : "late",
      decision,
      reason,
      evaluation: own?.evaluation ?? null,
    };
  });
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
  /** Why the change needed no vote, as a sentence; null if it was put to one. */
  readonly withoutVote: string | null;
  /** Null when no node has witnessed it. */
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
  const newest = team.proposals.toReversed().slice(0, limit);
  return newest.map((proposal) => {
    const { id, number, changes, proposer, state, votes, electorate } = proposal;
    const metric = metricOf(team, proposal);
    const times = readTimes(nodes, number);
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
      votes: readVotes(nodes, proposal, states),
      withoutVote: whyWithoutVote(team, proposal),
      ...times,
    };
  });
}

/** The variables server calls the user "person". */
export function proposerName(proposer: string): string {
  return proposer === "person" ? "user" : proposer;
}

/** From opening to decision, in µs, of the votes that have ended; oldest first. */
export function readDecisionTimesUs(nodes: readonly Node[]): readonly number[] {
  return readTeam(nodes).proposals.flatMap(({ number }) => {
    const { openedUs, decidedUs } = readTimes(nodes, number);
    return openedUs === null || decidedUs === null ? [] : [decidedUs - openedUs];
  });
}

/** The earliest times that any node has seen: one that was down or cut off learns of a proposal only later. */
function readTimes(nodes: readonly Node[], number: number): Pick<ProposalReading, "openedUs" | "decidedUs"> {
  const timings = readObservations<Timing>(nodes, VOTE_TIMINGS, number);
  const earliest = (times: readonly number[]): number | null =>
    times.length === 0 ? null : Math.min(...times);
  return {
    openedUs: earliest(timings.map(({ openedUs }) => openedUs)),
    decidedUs: earliest(timings.flatMap(({ decidedUs }) => decidedUs ?? [])),
  };
}
