/** The ballots of one vote, counted under majority, negotiation and auction by the code that the Raft log counts with. */

import { sumBy } from "#beam/numeric/index.ts";
import { COUNTING_RULES } from "#mabeam/protocols/index.ts";
import { countedVotes, type Proposal, verdictByStakes } from "#mabeam/variables/index.ts";
import type { Recount } from "./assigns.ts";

/** Null until the vote is decided, and for one without interests, whose bids and objections the log does not keep. */
export function recount({ stakes, electorate, votes, transitions }: Proposal): Recount | null {
  if (stakes === undefined || !transitions.some(({ state }) => state === "accepted" || state === "rejected"))
    return null;
  const contest = { stakes, electorate, votes };
  const concerned = countedVotes(contest).filter(({ isConcerned }) => isConcerned);
  const bids = sumBy(concerned, ({ score }) => Math.abs(score));
  return {
    verdicts: {
      majority: verdictByStakes(contest, COUNTING_RULES.majority),
      negotiation: verdictByStakes(contest, COUNTING_RULES.negotiation),
      auction: verdictByStakes(contest, COUNTING_RULES.auction),
    },
    objections: concerned.filter(({ decision }) => decision === "reject").length,
    bidShareFor: bids === 0 ? null : sumBy(concerned, ({ score }) => Math.max(0, score)) / bids,
  };
}
