/** R4: a vote goes only to a candidate whose log is at least as up to date as the voter's. */

import { nodeName } from "#beam/base/index.ts";
import { AppendMap } from "#beam/world/checkers/memory/append-map.ts";
import { lastIndexOf, lastTermOf } from "../log.ts";
import type { RaftState } from "../raft-state.ts";
import { CHANGE } from "./change-bits.ts";
import type { RaftChange } from "./consensus-changes.ts";
import { raftChecker } from "./raft-checker.ts";

interface LogEnd {
  readonly lastTerm: number;
  readonly lastIndex: number;
}

function endOf({ durable }: RaftState): LogEnd {
  return { lastTerm: lastTermOf(durable.log), lastIndex: lastIndexOf(durable.log) };
}

export const voteFreshness = raftChecker(
  {
    id: "raft_vote_freshness",
    title:
      "Election restriction: a server votes only for a candidate whose log is at least as up to date as its own.",
    source: "Raft paper §5.4.1",
    appliesTo: ({ node, after }) => (after.durable.votedFor ?? node.index) !== node.index,
    changeBits: CHANGE.role,
  },
  () => {
    /** Log of each candidate when it started its campaign: "term/node". */
    const campaigns = new AppendMap<string, LogEnd>();
    return { memory: [campaigns], inspect: (change) => inspectVote(change, campaigns) };
  },
);

function inspectVote(
  { node, before, after }: RaftChange,
  campaigns: AppendMap<string, LogEnd>,
): string | undefined {
  const { term, votedFor } = after.durable;
  const isVoteNew = before !== undefined && before.durable !== after.durable && votedFor !== null;
  if (!isVoteNew || (before.durable.term === term && before.durable.votedFor === votedFor)) return undefined;
  if (votedFor === node.index) {
    campaigns.set(`${term}/${node.index}`, endOf(before));
    return undefined;
  }
  const candidate = campaigns.get(`${term}/${votedFor}`);
  const voter = endOf(before);
  if (candidate === undefined) return undefined;
  const isFresh =
    candidate.lastTerm > voter.lastTerm ||
    (candidate.lastTerm === voter.lastTerm && candidate.lastIndex >= voter.lastIndex);
  if (isFresh) return undefined;
  return `${node.name} voted in term ${term} for ${nodeName(votedFor)}, whose log ends at ${show(candidate)}, its own at ${show(voter)}`;
}

function show({ lastIndex, lastTerm }: LogEnd): string {
  return `${lastIndex} (term ${lastTerm})`;
}
