/** How figures, proposals and votes are worded, on the pages and in the inspector. */

import { FIGURES } from "#analysis/figures/named-figures.ts";
import type { ProposalReading, VoteReading } from "#mabeam/platform/index.ts";
import type { Metric } from "#ml/learning/index.ts";

export function decimal(value: number | null): string {
  return value === null ? "–" : value.toFixed(3);
}

/** Four significant digits, for values in a user's units. */
export function rounded(value: number): string {
  return String(Number(value.toPrecision(4)));
}

/** How a model's score is named, written and charted. */
export const METRICS = {
  accuracy: {
    name: "accuracy",
    text: FIGURES.accuracy.format,
    unit: "%",
    scale: 100,
  },
  r2: { name: "R²", text: decimal, unit: "", scale: 1 },
} as const satisfies Record<Metric, unknown>;

export function capitalised(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}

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

function evaluationText({
  metric,
  currentLoss,
  proposedLoss,
  margin,
}: NonNullable<VoteReading["evaluation"]>): string {
  if (metric === undefined)
    return `validation loss ${decimal(currentLoss)} → ${decimal(proposedLoss)} ± ${decimal(margin)}`;
  const sign = metric.isMaximized ? -1 : 1;
  return `${metric.name} ${rounded(sign * currentLoss)} → ${rounded(sign * proposedLoss)} ± ${Number(margin.toPrecision(2))}`;
}

/** "votes for (measured better: validation loss 0.210 → 0.190 ± 0.012)". */
export function voteText(vote: VoteReading): string {
  const { evaluation, reason, stage } = vote;
  const why = evaluation === null ? reason : `${reason}: ${evaluationText(evaluation)}`;
  const late = stage === "late" ? " after the decision" : "";
  return `${VOTE_WORDS[voteKind(vote)]}${late}${why ? ` (${why})` : ""}`;
}

/** The change of validation loss that the agent measured; negative is better. For a feature's variable, the change of its metric. */
export function lossChangeText({ evaluation }: VoteReading): string {
  if (evaluation === null) return "";
  const change = evaluation.proposedLoss - evaluation.currentLoss;
  if (evaluation.metric !== undefined) {
    const signed = evaluation.metric.isMaximized ? -change : change;
    return `${signed < 0 ? "−" : "+"}${Number(Math.abs(signed).toPrecision(2))}`;
  }
  return `${change < 0 ? "−" : "+"}${Math.abs(change).toFixed(Math.abs(change) < 1 ? 3 : 1)}`;
}

/** The name of a metric at the start of a sentence. A percentile keeps its case. */
export function capitalisedName(name: string): string {
  return /^p\d/.test(name) ? name : capitalised(name);
}
