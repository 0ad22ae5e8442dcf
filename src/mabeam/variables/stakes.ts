/**
 * What a proposal means for each of the agents' interests, by the evidence in the log, and how that bears on its vote.
 *
 * The order of priority is: service-level objectives, then limits, then preferences. Only between preferences does the protocol decide.
 */

import type { Proposal, Vote } from "./proposal.ts";
import type { Decision } from "./voting-rule.ts";

/**
 * Why an interest's agents vote as they do. `limit` and `reference` are vetoes: the change passes the interest's limit, or takes
 * from an interest that has none of its own. `accumulated` is a small loss that adds to earlier ones.
 */
export type StanceCause =
  | "gain"
  | "restored"
  /** It is past its limit, and comes closer to it. */
  | "nearer"
  | "slo"
  /** A pre-approved range is not expected to take it past its limit. */
  | "range"
  /** The controller has kept the value in force. */
  | "in_force"
  | "unaffected"
  | "loss"
  | "accumulated"
  | "limit"
  | "reference"
  | "harm";

/** The measured change of one interest, and the vote that follows from it. */
export type Stance = {
  readonly interest: string;
  /** The electors that speak for it. */
  readonly agents: readonly string[];
  readonly decision: Decision;
  readonly cause: StanceCause;
  /** The score of its agents' votes: the logarithm of the gain, in millionths. 0 for an abstention. */
  readonly score: number;
  /** In the metric's unit; null if the trial has not measured it. */
  readonly current: number | null;
  readonly candidate: number | null;
  readonly limit: number | null;
};

/** What decides a vote: a missed SLO that the change improves, harm in its trial, a veto, a limit that it restores, or the protocol. */
export type Priority = "slo" | "harm" | "veto" | "limit" | "protocol";

export type Stakes = {
  readonly priority: Priority;
  readonly stances: readonly Stance[];
  /** The late voters have been given notice, and the next count is the last. */
  readonly isDue?: true;
};

/** An elector's vote as it counts. */
export type CountedVote = Pick<Vote, "agent" | "decision" | "score"> & {
  /** `corrected`: it was missing or contradicted the evidence, and counts as the evidence says. `missing`: it is no consent. */
  readonly status: "cast" | "corrected" | "missing";
  /** Whether it counts towards the total of which a majority is needed. */
  readonly isConcerned: boolean;
};

type Votes = readonly Pick<Vote, "agent" | "decision" | "score">[];
export type Contest = Pick<Proposal, "electorate"> & { readonly stakes: Stakes; readonly votes: Votes };

const STAKES_BUGS = {
  believesBallots: "interests_believe_ballots",
  countsAbstentions: "interests_count_abstentions",
} as const;

type HasDefect = (id: string) => boolean;

export function isVeto({ cause }: Stance): boolean {
  return cause === "limit" || cause === "reference";
}

export function stanceOf({ stances }: Stakes, agent: string): Stance | undefined {
  return stances.find(({ agents }) => agents.includes(agent));
}

/** The electors whose vote is not the one that the evidence gives their interest, and those without a vote. */
function faultsIn({
  electorate,
  stakes,
  votes,
}: Contest): Readonly<Record<"dissenting" | "missing", readonly string[]>> {
  const dissenting = votes.flatMap(({ agent, decision, score }) => {
    const stance = stanceOf(stakes, agent);
    return decision === stance?.decision && score === stance.score ? [] : agent;
  });
  const missing = electorate.flatMap(({ agent }) => (votes.some((one) => one.agent === agent) ? [] : agent));
  return { dissenting, missing };
}

/** Fewer than a third may all be liars, or crashed. */
function areFew(agents: readonly string[], { electorate }: Contest): boolean {
  return 3 * agents.length < electorate.length;
}

/** Whether so few votes are missing that the verdict is the team's. */
export function isWellAttended(contest: Contest): boolean {
  return areFew(faultsIn(contest).missing, contest);
}

/**
 * One for each elector. A few dissenting votes count as the evidence says, so that liars change nothing, and so do a few missing
 * ones. More dissent is no lie but a decision, as by a voting policy, and counts as it was cast.
 */
export function countedVotes(contest: Contest, hasDefect: HasDefect = () => false): readonly CountedVote[] {
  const { electorate, stakes, votes } = contest;
  const { dissenting, missing } = faultsIn(contest);
  const doubted = hasDefect(STAKES_BUGS.believesBallots) ? [missing] : [dissenting, missing];
  const corrected = doubted.filter((agents) => areFew(agents, contest)).flat();
  return electorate.map(({ agent }): CountedVote => {
    const { decision: due = "abstain", score = 0 } = stanceOf(stakes, agent) ?? {};
    const vote = votes.find((one) => one.agent === agent);
    const isConcerned = due !== "abstain" || hasDefect(STAKES_BUGS.countsAbstentions);
    if (corrected.includes(agent)) return { agent, decision: due, score, status: "corrected", isConcerned };
    if (vote === undefined) {
      const decision = due === "accept" ? "abstain" : due;
      return { agent, decision, score: Math.min(0, score), status: "missing", isConcerned };
    }
    const { decision } = vote;
    // No vote weighs more than the evidence allows.
    const size = decision === "abstain" ? 0 : Math.max(1, Math.abs(score));
    return {
      ...{ agent, decision, score: decision === "reject" ? -size : size },
      status: "cast",
      isConcerned: isConcerned || decision !== "abstain",
    };
  });
}

/** The rule of a protocol: whether these votes of the concerned electors accept. */
export type ProtocolRule = (concerned: readonly CountedVote[]) => boolean;

export function isMajority(concerned: readonly CountedVote[]): boolean {
  return 2 * concerned.filter(({ decision }) => decision === "accept").length > concerned.length;
}

/** The verdict on the votes that have come, taken as final. */
export function verdictByStakes(
  contest: Contest,
  accepts: ProtocolRule,
  hasDefect?: HasDefect,
): "accepted" | "rejected" {
  const { priority } = contest.stakes;
  if (priority === "veto" || priority === "harm") return "rejected";
  const counted = countedVotes(contest, hasDefect);
  const concerned = counted.filter(({ isConcerned }) => isConcerned);
  // A crash must not keep a limit broken, so only votes that were cast against the evidence leave it to the protocol.
  if (priority === "limit" && areFew(faultsIn(contest).dissenting, contest)) return "accepted";
  return concerned.length > 0 && accepts(concerned) ? "accepted" : "rejected";
}

/** Whether the change brings the interest back within its limit, or closer to it. */
export function servesLimit(cause: StanceCause): boolean {
  return cause === "restored" || cause === "nearer";
}
