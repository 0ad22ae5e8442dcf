/** Variables, proposals with each agent's evaluation and vote, and decision times. */

import { type Node, readObservations } from "#beam/kernel/index.ts";
import type { AgentState, Evaluation } from "../../agents/agent-state.ts";
import type { Timing } from "../../agents/roster-server.ts";
import { CAST_VOTES, type CastVote, VOTE_TIMINGS } from "../../agents/vote-record.ts";
import {
  keyOfValues,
  type ProtocolName,
  type ProtocolResult,
  resultOf,
  valuesOf,
} from "../../protocols/index.ts";
import {
  LOOP,
  type Loop,
  type LoopView,
  nameOf,
  type Source,
  sourceOfAll,
  specOfSetting,
  TUNING,
  type Warning,
  whyNotProposable,
} from "../../tuning/model/index.ts";
import { memberOf } from "../../tuning/processes/agent/state.ts";
import {
  type Change,
  type Decision,
  metricOf,
  type Probation,
  type Proposal,
  type ProposalState,
  type VariableMetric,
  type VariableSpec,
  type VariableValue,
  whyWithoutVote,
} from "../../variables/index.ts";
import { type RangeChange, readRangeChange, readValuesInForce } from "./control.ts";
import { type InterestVote, interestVoteOn } from "./interests.ts";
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
  /** Present if its values are tried on running nodes. */
  readonly isLive?: true;
  /** Present while its newest version is on probation, or is a rollback. */
  readonly standing?: "on probation" | "rolled back";
}

export function loopOn([node]: readonly Node[]): Loop | undefined {
  return node && LOOP.valuesIn(node)[0];
}

function sourceOn(
  nodes: readonly Node[],
  changes: readonly { readonly variable: string }[],
): Source | undefined {
  const loop = loopOn(nodes);
  return loop && sourceOfAll(loop, changes);
}

/** A failed probation lasts until the rollback is in the log. */
function isOnProbation({ state, probation }: Pick<Proposal, "state" | "probation">): boolean {
  return state === "active" && probation !== undefined && probation !== "passed";
}

/** In the order in which they were declared. */
export function readVariableValues(nodes: readonly Node[]): readonly VariableReading[] {
  const team = readTeam(nodes);
  const states = [...readAgentStates(nodes, team).values()];
  return Object.values(team.variables).map(({ spec, value, version, history }) => {
    const appliedBy = states.filter(({ learnt }) => learnt.applied[spec.name]?.version === version).length;
    const newest = history.at(-1);
    const isWatched = team.proposals.some((one) => one.id === newest?.proposal && isOnProbation(one));
    const standing = newest?.rollback ? "rolled back" : isWatched ? "on probation" : undefined;
    return {
      ...{ name: spec.name, spec, value, version, appliedBy, agents: states.length },
      ...(sourceOn(nodes, [{ variable: spec.name }]) === "live" && { isLive: true }),
      ...(standing && { standing }),
    };
  });
}

/** The variables as pages offer them: with the values in force, and without the bounds of ranges. */
export function readVariablesInForce(nodes: readonly Node[]): readonly VariableReading[] {
  const values = readValuesInForce(nodes);
  return readVariableValues(nodes).flatMap((one) => {
    const value = values[one.name];
    return value === undefined ? [] : { ...one, value };
  });
}

/** The settings that can be proposed and have no variable yet, as the variables that they would become. */
export function readProposableSettings(nodes: readonly Node[]): readonly VariableReading[] {
  const loop = loopOn(nodes);
  if (loop === undefined) return [];
  const { variables, [TUNING]: tuning } = readTeam(nodes) as Partial<LoopView>;
  return loop.settings.flatMap((setting): VariableReading[] => {
    const { path: name, initial } = setting;
    if (whyNotProposable(setting) !== undefined || nameOf(loop, name) !== name || variables?.[name])
      return [];
    const value = tuning?.configured[name]?.value ?? initial;
    return [{ name, spec: specOfSetting(setting), value, version: 1, appliedBy: 0, agents: 0, isLive: true }];
  });
}

export interface VoteReading {
  readonly agent: string;
  /** `late`: cast after the outcome was certain, so it is not in the tally. `silent`: never cast. */
  readonly stage: "evaluating" | "counted" | "late" | "silent";
  readonly decision: Decision | null;
  readonly reason: string | null;
  /** Null until the vote is cast, after a divergence, and where its figures may include a penalty. */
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
  const isMeasuring = (agent: string): boolean => {
    const state = states.get(agent);
    if (state === undefined) return false;
    const awaitsTrial = memberOf(state).awaited.some(({ id }) => id === proposal.id);
    return (
      awaitsTrial ||
      state.jobs.some(({ result }) => result.kind === "vote" && result.proposal.id === proposal.id)
    );
  };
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
  /** Where its pooled evidence comes from. Absent if each agent judges it alone, or nothing measures it. */
  readonly source?: Source;
  /** Present if it is about a pre-approved range. It then has no trial and no probation. */
  readonly range?: RangeChange;
  /** Present if the controller had its value in force already. It then has no trial and no probation. */
  readonly isInForce?: true;
  /** Present if the guard has undone the change. */
  readonly undoneBy?: Warning;
  readonly isOnProbation: boolean;
  /** Absent for a change that is not watched. */
  readonly probation?: Probation;
  readonly protocol: ProtocolName;
  /** How a protocol other than `majority` came to its verdict. */
  readonly result: ProtocolResult | null;
  /** Present if the agents vote on it by interest, once its trial has ended. */
  readonly byInterest?: InterestVote;
  /** Counted votes. */
  readonly for: number;
  readonly against: number;
  /** Votes in favour that make a majority, of the affected agents in a vote by interest; 0 for a variable that changes without a vote. */
  readonly needed: number;
  readonly votes: readonly VoteReading[];
  /** Why the change needed no vote, as a sentence; null if it was put to one. */
  readonly withoutVote: string | null;
  /** Null when no node has witnessed it. */
  readonly openedUs: number | null;
  readonly decidedUs: number | null;
}

/** The newest `limit` proposals, newest first. With `wantedId`, only that one. */
export function readProposals(
  nodes: readonly Node[],
  limit = Number.POSITIVE_INFINITY,
  wantedId?: string,
): readonly ProposalReading[] {
  const team = readTeam(nodes);
  const states = readAgentStates(nodes, team);
  const { trials = [], rollbacks = [] } = (team as Partial<LoopView>)[TUNING] ?? {};
  const newest = team.proposals
    .filter(({ id }) => id === (wantedId ?? id))
    .toReversed()
    .slice(0, limit);
  return newest.map((proposal) => {
    const { id, number, changes, proposer, state, votes, electorate } = proposal;
    const source = sourceOn(nodes, changes);
    // A plain setting, or several live variables together, are judged by a metric that no specification names.
    const trial = source === "live" ? trials.find((one) => one.proposal === id) : undefined;
    const metric = trial?.metric ?? metricOf(team, proposal);
    const [times, byInterest] = [readTimes(nodes, number), interestVoteOn(nodes, proposal)];
    const range = changes[0] && readRangeChange(nodes, changes[0]);
    const undoneBy = rollbacks.find((one) => one.proposal === number)?.cause;
    const count = (decision: Decision): number => votes.filter((vote) => vote.decision === decision).length;
    return {
      id,
      number,
      changes,
      ...(metric && { metric }),
      by: proposerName(proposer),
      state,
      ...(source && { source }),
      ...(range && { range }),
      ...(proposal.isInForce && { isInForce: true }),
      ...(typeof undoneBy === "string" && { undoneBy }),
      isOnProbation: isOnProbation(proposal),
      ...(proposal.probation && { probation: proposal.probation }),
      protocol: (proposal.protocol ?? "majority") as ProtocolName,
      result: resultOf(proposal) ?? null,
      ...(byInterest && { byInterest }),
      for: count("accept"),
      against: count("reject"),
      needed: electorate.length === 0 ? 0 : Math.floor((byInterest?.concerned ?? electorate).length / 2) + 1,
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
