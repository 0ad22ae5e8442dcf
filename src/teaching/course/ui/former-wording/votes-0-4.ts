/** How 0.4.0 worded the count of a vote and its reason, on the Overview and on Decisions. */

import { ballotOf, isByInterest, sentenceOf, tallyText } from "../../../../analysis/tuning/vote-wording.ts";
import { pluralize } from "../../../../engine/base/index.ts";
import type { InterestSide, InterestVote, ProposalReading } from "../../../../platform/cluster/index.ts";
import { servesLimit } from "../../../../platform/mabeam/variables/index.ts";

/** "6 for, 0 against, 4 not needed", for a vote that is decided. */
export function fullTallyText(
  vote: Pick<ProposalReading, "for" | "against" | "byInterest">,
  voters: readonly Parameters<typeof ballotOf>[0][],
): string {
  const ballots = voters.map((one) => ballotOf(one, vote.byInterest));
  const abstentions = ballots.filter((one) => one === "abstain").length;
  const uncounted = ballots.filter((one) => one === null).length;
  return [
    tallyText(vote),
    abstentions > 0 && !isByInterest(vote.byInterest) && pluralize(abstentions, "abstention"),
    uncounted > 0 && `${uncounted} not needed`,
  ]
    .filter(Boolean)
    .join(", ");
}

export function reasonText({ decidedBy, isOverruled, sides }: InterestVote): string {
  const reasonsOf = (isWanted: (ballot: InterestSide["ballot"]) => boolean): string =>
    [...new Set(sides.flatMap(({ ballot }) => (isWanted(ballot) ? ballot.reason : [])))].join(", and ");
  if (decidedBy === "veto") return sentenceOf(reasonsOf(({ isVeto }) => isVeto));
  if (decidedBy === "limit" && isOverruled) {
    const restored = reasonsOf(({ cause }) => servesLimit(cause)) || "it restores a constraint";
    return sentenceOf(`${restored}, which comes before preferences`);
  }
  const reasons = ["accept", "reject"].map((side) => reasonsOf(({ decision }) => decision === side));
  return sentenceOf(reasons.filter(Boolean).join(", but ") || "no interest is affected");
}
