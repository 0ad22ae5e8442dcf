/** How a vote is counted and explained in words, on every page. */

import { pluralize } from "#beam/base/index.ts";
import type { InterestSide, InterestVote, ProposalReading, VoteReading } from "#mabeam/platform/index.ts";
import { servesLimit } from "#mabeam/variables/index.ts";

type Vote = Pick<ProposalReading, "for" | "against" | "byInterest">;
type Voter = Pick<VoteReading, "agent" | "decision"> & { readonly stage: VoteReading["stage"] | "sent" };

function countIn(sides: readonly InterestSide[], decision: keyof InterestSide["counts"]): number {
  return sides.reduce((sum, { counts }) => sum + counts[decision], 0);
}

/** The ballots as they count, with the corrected ones. Undefined for a vote whose ballots count as they were cast. */
export function countedBallots(vote: InterestVote | undefined): InterestSide["counts"] | undefined {
  if (!isByInterest(vote)) return undefined;
  const count = (decision: keyof InterestSide["counts"]): number => countIn(vote.sides, decision);
  return { accept: count("accept"), reject: count("reject"), abstain: count("abstain") };
}

/** "6 for, 4 vetoes". A kind of ballot that nobody has cast is left out. */
export function ballotsText(sides: readonly InterestSide[]): string {
  const vetoing = sides.filter(({ ballot }) => ballot.isVeto);
  const vetoes = countIn(vetoing, "reject");
  const counts = [
    [countIn(sides, "accept"), "for", "for"],
    [countIn(sides, "reject") - vetoes, "against", "against"],
    [vetoes, "veto", "vetoes"],
    [countIn(sides, "abstain"), "abstention", "abstentions"],
  ] as const;
  return (
    counts.flatMap(([count, one, many]) => (count === 0 ? [] : pluralize(count, one, many))).join(", ") ||
    "no ballots"
  );
}

/** "6 for, 4 against". The cure of a missed objective and a harmful change are no matter of interest. */
export function tallyText({ byInterest, ...vote }: Vote): string {
  return isByInterest(byInterest)
    ? ballotsText(byInterest.sides)
    : `${vote.for} for, ${vote.against} against`;
}

/** The rule that decides in place of the count, as a clause. Undefined where the protocol's count decides. */
export function decidingRule(vote: InterestVote | undefined, state: string): string | undefined {
  // Every honest agent votes for a cure, so only ballots against the evidence can reject it.
  if (vote?.decidedBy === "slo")
    return state === "rejected" ? undefined : "it helps to meet an objective that the service was missing";
  if (!vote?.isOverruled) return undefined;
  if (vote.decidedBy === "harm") return "it did harm in its trial";
  if (vote.decidedBy === "veto") return "a veto overrules any majority";
  return `keeping to ${servedSide(vote) ? "a limit" : "a constraint"} comes before any majority`;
}

function servedSide({ sides }: InterestVote): InterestSide | undefined {
  return sides.find(({ ballot }) => servesLimit(ballot.cause));
}

/** What has decided a vote: the rule, or else the tally. */
export function groundsText(vote: Vote & { readonly state: string }): string {
  return decidingRule(vote.byInterest, vote.state) ?? tallyText(vote);
}

/** Whether each interest votes on its own measured change. */
export function isByInterest(vote: InterestVote | undefined): vote is InterestVote {
  return vote !== undefined && vote.decidedBy !== "slo" && vote.decidedBy !== "harm";
}

/** An agent's ballot as it counts: a late one does not, and a missing or false one may have been corrected by the evidence. */
export function ballotOf(
  { agent, decision, stage }: Voter,
  vote: InterestVote | undefined,
): VoteReading["decision"] | "veto" {
  const ballot = isByInterest(vote)
    ? vote.sides.find(({ agents }) => agents.includes(agent))?.ballot
    : undefined;
  const counted = ballot?.corrected.includes(agent) ? ballot.decision : stage === "counted" ? decision : null;
  return counted === "reject" && ballot?.isVeto ? "veto" : counted;
}

/** A percentile or an identifier at its start keeps its case. */
export function sentenceOf(text: string): string {
  return `${/^(p\d|\w+[._]\w)/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1)}.`;
}

/** The measured changes that have decided a vote, as a sentence. */
export function reasonText({ decidedBy, isOverruled, sides }: InterestVote): string {
  const reasonsOf = (isWanted: (ballot: InterestSide["ballot"]) => boolean): string =>
    [...new Set(sides.flatMap(({ ballot, reason }) => (isWanted(ballot) ? reason : [])))].join(", and ");
  if (decidedBy === "veto") return sentenceOf(reasonsOf(({ isVeto }) => isVeto));
  if (decidedBy === "limit" && isOverruled) {
    const restored = reasonsOf((ballot) => servesLimit(ballot.cause)) || "it restores a constraint";
    return sentenceOf(restored);
  }
  const reasons = ["accept", "reject"].map((side) => reasonsOf(({ decision }) => decision === side));
  return sentenceOf(reasons.filter(Boolean).join(", but ") || "no interest is affected");
}

/** Whether a proposal won its vote, whatever became of the change afterwards. */
export function isAccepted({ state }: { readonly state: string }): boolean {
  return state === "accepted" || state === "active" || state === "settled" || state === "rolled_back";
}
