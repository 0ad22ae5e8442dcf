/** The agents' interests, and the ballots on a proposal by interest. */

import type { Node } from "#beam/kernel/index.ts";
import {
  findInterest,
  interestOf,
  interestStateOf,
  levelText,
  limitOf,
  metricText,
  stanceText,
} from "../../tuning/interests/index.ts";
import {
  type Interest,
  LOOP,
  type Loop,
  type LoopView,
  NO_TUNING,
  TUNING,
} from "../../tuning/model/index.ts";
import {
  countedVotes,
  type Decision,
  isVeto,
  type Priority,
  type Proposal,
  type Stance,
  type StanceCause,
  type VariableMetric,
  verdictByStakes,
} from "../../variables/index.ts";
import { readClientFigures } from "./client-figures.ts";
import { type RangeChange, readRangeChange } from "./control.ts";
import { withRatioTitle } from "./metric-titles.ts";
import { readTeam } from "./team.ts";

/**
 * A row of `summary.interests`: what some of the agents [speak for](docs/tuning.md#interests).
 *
 * @format Run summary
 */
export interface InterestRow {
  readonly id: string;
  readonly title: string;
  /** Such as `p95 of serving.response_ms`. */
  readonly metric: string;
  /** What the metric measures, and its unit. */
  readonly description: string;
  readonly unit: string;
  readonly direction: "minimize" | "maximize";
  readonly limit: number | null;
  /** Whether the agreed values keep it past that limit. */
  readonly isPastLimit: boolean;
  readonly agents: readonly string[];
}

/**
 * A row of a live proposal's `ballots`: how one interest has voted.
 *
 * @format Run summary
 */
export interface BallotRow {
  readonly interest: string;
  /** Its metric with the old and with the new values; null if the trial has not measured it. */
  readonly current: number | null;
  readonly candidate: number | null;
  readonly limit: number | null;
  /** The vote that the evidence gives it: `accept`, `reject` or `abstain`. */
  readonly decision: Decision;
  /**
   * `gain`, `loss`, `unaffected`, `accumulated` (small losses have added up), `limit` and `reference` (the vetoes), `restored`
   * (back within its limit), `nearer` (closer to a limit that it is past), `slo` (a missed objective comes first), `harm`,
   * `range` (a pre-approved range puts no limit at risk) or `in_force` (the controller has kept the value in force).
   */
  readonly cause: StanceCause;
  readonly isVeto: boolean;
  readonly reason: string;
  /** Its agents, by the ballots that they cast. */
  readonly for: readonly string[];
  readonly against: readonly string[];
  readonly abstained: readonly string[];
  /** Those whose ballot was missing or contradicted the evidence, and was counted as `decision`. */
  readonly corrected: readonly string[];
}

/** Each interest with its limit and its agents. Empty in a run without interests. */
export function readInterests(nodes: readonly Node[]): readonly InterestRow[] {
  const loop = nodes[0] && LOOP.valuesIn(nodes[0])[0];
  const team = readTeam(nodes);
  const tuning = (team as Partial<LoopView>)[TUNING] ?? NO_TUNING;
  const agents = team.roster.filter(({ desired }) => desired !== "retired").map(({ agent }) => agent);
  return (loop?.interests ?? []).map((interest) => ({
    id: interest.id,
    title: interest.title,
    metric: interest.goal.key,
    description: interest.goal.metric.hint ?? "",
    unit: ["rate", "ratio"].includes(interest.goal.statistic) ? "" : interest.goal.metric.unit,
    direction: interest.goal.isMaximized ? "maximize" : "minimize",
    limit: limitOf(tuning, interest),
    isPastLimit: interestStateOf(tuning).pastLimit.includes(interest.id),
    agents: agents.filter((agent) => interestOf(loop as Loop, tuning, agent) === interest),
  }));
}

/** The target that a variable's objective sets for the interest's own metric, if any. */
export function objectiveOf({ studies }: Loop, { goal }: Interest): number | null {
  return (
    studies.find(({ objective, target }) => target !== null && objective?.key === goal.key)?.target ?? null
  );
}

/** What an interest is judged by, with a short name for a sentence. */
export function readInterestMetric(nodes: readonly Node[], id: string): VariableMetric | undefined {
  const loop = nodes[0] && LOOP.valuesIn(nodes[0])[0];
  const interest = loop && findInterest(loop, id);
  if (interest === undefined) return undefined;
  const { metric, isMaximized } = interest.goal;
  const name = withRatioTitle(nodes, interest.goal, metricText(interest));
  return { name: metric.id === readClientFigures(nodes)?.metric ? "response time" : name, isMaximized };
}

/** One interest's side of a vote, as the pages show it. */
export interface InterestSide {
  readonly ballot: BallotRow;
  /** The ballot's reason, with the titles of its metrics. */
  readonly reason: string;
  readonly title: string;
  readonly agents: readonly string[];
  /** The ballots as they count, with the corrected ones. */
  readonly counts: Readonly<Record<Decision, number>>;
  /** The ballot's figures with their unit. */
  readonly levels: Readonly<Record<"current" | "candidate" | "limit", string | null>>;
}

export interface InterestVote {
  readonly decidedBy: Priority;
  /** Whether a veto, harm or a restored limit decides, so that the protocol's count does not. */
  readonly isOverruled: boolean;
  /** The electors among whom the protocol counts: those of the affected interests. */
  readonly concerned: readonly string[];
  readonly sides: readonly InterestSide[];
}

/** The figures of a veto against a range were not measured. An agent asks for a smaller range only to keep its limit. */
function explainStanceOnRange(
  { kind }: RangeChange,
  stance: Stance,
  proposer: string,
  reason: string,
): string {
  if (isVeto(stance)) return `by extrapolation from a trial, ${reason}`;
  if (kind === "approve" || kind === "widen") return reason;
  return stance.agents.includes(proposer)
    ? "the present range is expected to take this interest past its limit"
    : "a smaller range puts no limit at risk";
}

/**
 * A proposal's ballots, grouped by interest. Undefined for a proposal that is not voted on by interest, and
 * until its trial has ended.
 */
export function interestVoteOn(nodes: readonly Node[], proposal: Proposal): InterestVote | undefined {
  const loop = nodes[0] && LOOP.valuesIn(nodes[0])[0];
  const { stakes, votes, result, transitions } = proposal;
  if (loop === undefined || stakes === undefined) return undefined;
  const isCounted = result !== undefined || ["accepted", "rejected"].includes(transitions[1]?.state ?? "");
  const contest = { ...proposal, stakes };
  const counted = countedVotes(contest);
  const range = proposal.changes[0] && readRangeChange(nodes, proposal.changes[0]);
  const sides = stakes.stances.map((stance): InterestSide => {
    const { interest, agents, current, candidate, limit, decision, cause } = stance;
    const own = findInterest(loop, interest);
    const casting = (wanted: Decision): readonly string[] =>
      agents.filter((agent) => votes.some((vote) => vote.agent === agent && vote.decision === wanted));
    const ballot: BallotRow = {
      ...{ interest, current, candidate, limit, decision, cause, isVeto: isVeto(stance) },
      reason: own === undefined ? cause : stanceText(own, stance),
      ...{ for: casting("accept"), against: casting("reject"), abstained: casting("abstain") },
      corrected: agents.filter(
        (agent) => isCounted && counted.some((one) => one.agent === agent && one.status === "corrected"),
      ),
    };
    const countOf = (wanted: Decision): number =>
      casting(wanted).filter((agent) => !ballot.corrected.includes(agent)).length +
      (wanted === decision ? ballot.corrected.length : 0);
    const textOf = (level: number | null): string | null =>
      own && level !== null ? levelText(own, level) : null;
    const reason = own === undefined ? cause : withRatioTitle(nodes, own.goal, stanceText(own, stance));
    return {
      ...{ ballot, title: own?.title ?? interest, agents },
      reason: range ? explainStanceOnRange(range, stance, proposal.proposer, reason) : reason,
      counts: { accept: countOf("accept"), reject: countOf("reject"), abstain: countOf("abstain") },
      levels: { current: textOf(current), candidate: textOf(candidate), limit: textOf(limit) },
    };
  });
  return {
    decidedBy: stakes.priority,
    isOverruled:
      verdictByStakes(contest, () => true) === verdictByStakes(contest, () => false) &&
      stakes.priority !== "protocol",
    concerned: counted.flatMap(({ agent, isConcerned }) => (isConcerned ? agent : [])),
    sides,
  };
}

/** The same for a proposal's id. Undefined also once the log has dropped the proposal. */
export function readInterestVote(nodes: readonly Node[], id: unknown): InterestVote | undefined {
  const proposal = readTeam(nodes).proposals.find((one) => one.id === id);
  return proposal && interestVoteOn(nodes, proposal);
}
