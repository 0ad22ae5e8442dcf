/** The tree of hierarchical consensus, and what its ballots decide. */

import type { Elector } from "../variables/index.ts";
import type { Ballot, Cluster } from "./messages.ts";

type Member = Cluster[number];

/** Groups neighbours, by node, into clusters of nearly equal size, and those again until one cluster is left. */
export function clustersOf(electorate: readonly Elector[], clusterSize: number): Cluster {
  let level: Cluster = electorate.toSorted((a, b) => a.node - b.node).map(({ agent }) => agent);
  while (level.length > clusterSize) {
    const below = level;
    const count = Math.ceil(below.length / clusterSize);
    const edge = (at: number): number => Math.ceil((at * below.length) / count);
    level = Array.from({ length: count }, (_, at) => {
      const members = below.slice(edge(at), edge(at + 1));
      return members.length === 1 ? (members[0] as Member) : members;
    });
  }
  return level;
}

export function agentsIn(member: Member): readonly string[] {
  return typeof member === "string" ? [member] : member.flatMap(agentsIn);
}

/** 1 for a cluster of agents. */
export function levelsOf(member: Member): number {
  return typeof member === "string" ? 0 : 1 + Math.max(...member.map(levelsOf));
}

/** The members take turns, so that every attempt has another representative. */
export function representativeOf(member: Member, attempt: number): string {
  const agents = agentsIn(member);
  return agents[attempt % agents.length] as string;
}

type Votes = readonly Pick<Ballot, "agent" | "decision">[];

type Verdict = "accepted" | "rejected";
type Count = Record<Verdict | "size", number>;
type Decisions = ReadonlyMap<string, Ballot["decision"]>;

/** An agent's first ballot counts. */
function decisionsIn(votes: Votes): Decisions {
  return new Map(votes.toReversed().map(({ agent, decision }) => [agent, decision]));
}

/** The member's agents, and how many of them are in its parts that have come to each verdict. It visits each agent once. */
function countBlocks(member: Member, decisions: Decisions): Count {
  const count = { size: 0, accepted: 0, rejected: 0 };
  if (typeof member === "string") {
    const decision = decisions.get(member);
    if (decision !== undefined) count[decision === "accept" ? "accepted" : "rejected"] = 1;
    return { ...count, size: 1 };
  }
  for (const part of member) {
    const own = countBlocks(part, decisions);
    const verdict = judge(own);
    count.size += own.size;
    if (verdict !== undefined) count[verdict] += own.size;
  }
  return count;
}

function judge({ size, accepted, rejected }: Count): Verdict | undefined {
  if (2 * accepted > size) return "accepted";
  return 2 * rejected >= size ? "rejected" : undefined;
}

/** The number of agents in those members of the cluster that have come to this verdict. */
export function sizeWith(cluster: Cluster, votes: Votes, verdict: Verdict): number {
  return countBlocks(cluster, decisionsIn(votes))[verdict];
}

/**
 * Each member votes as a block, with as many votes as it has agents. A tie rejects. Undefined while the missing votes
 * could change the outcome.
 */
export function verdictIn(member: Member, votes: Votes): Verdict | undefined {
  return judge(countBlocks(member, decisionsIn(votes)));
}
