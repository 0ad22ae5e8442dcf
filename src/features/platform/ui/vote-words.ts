/** How proposals and votes are worded. */
import type { ProposalReading, VoteReading } from "../readings/proposals.ts";

export const VOTE_WORDS = {
  evaluating: "evaluating",
  accept: "votes for",
  reject: "votes against",
  abstain: "abstains",
  silent: "did not vote",
} as const;

export const STATE_WORDS: Readonly<Record<ProposalReading["state"], string>> = {
  open: "Voting",
  accepted: "Accepted",
  active: "Accepted",
  settled: "Accepted",
  rolled_back: "Rolled back",
  rejected: "Rejected",
  expired: "Expired",
  withdrawn: "Withdrawn",
  stale: "Superseded",
};

export function voteKind({ stage, decision }: VoteReading): keyof typeof VOTE_WORDS {
  return decision ?? (stage === "evaluating" ? stage : "silent");
}

/** "votes for (validation loss 0.210 → 0.190)". */
export function voteText(vote: VoteReading): string {
  const { evaluation, reason, stage } = vote;
  const why =
    evaluation === null
      ? reason
      : `validation loss ${evaluation.currentLoss.toFixed(3)} → ${evaluation.proposedLoss.toFixed(3)}`;
  const late = stage === "late" ? " after the decision" : "";
  return `${VOTE_WORDS[voteKind(vote)]}${late}${why ? ` (${why})` : ""}`;
}

/** The change of validation loss that the agent measured; negative is better. */
export function lossChangeText({ evaluation }: VoteReading): string {
  if (evaluation === null) return "";
  const change = evaluation.proposedLoss - evaluation.currentLoss;
  return `${change < 0 ? "−" : "+"}${Math.abs(change).toFixed(Math.abs(change) < 1 ? 3 : 1)}`;
}

export function tallyText({ votes, needed, against, for: inFavour }: ProposalReading): string {
  const count = (stage: VoteReading["stage"]): number => votes.filter((vote) => vote.stage === stage).length;
  const others = [
    [
      votes.filter(({ stage, decision }) => stage === "counted" && decision === "abstain").length,
      "abstained",
    ],
    [count("evaluating"), "evaluating"],
    [count("late"), "after the decision"],
    [count("silent"), "did not vote"],
  ] as const;
  const more = others.filter(([number]) => number > 0).map((parts) => parts.join(" "));
  return [`${inFavour} for`, `${against} against`, ...more, `${needed} needed`].join(" · ");
}
