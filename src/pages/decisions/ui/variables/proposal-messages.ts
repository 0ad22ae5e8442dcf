/** Text and numbers for a proposal: its stages, the majority it needs, and each agent's status. */

import { pluralize } from "../../../../engine/base/index.ts";
import type { AgentStage, ProposalRow, WatchRow } from "../../../../host/assigns/views.ts";
import { formatDuration } from "../../../../web/widgets/format.ts";

/** How far a stage of the pipeline is. `failed`: the proposal ended here; `pending`: not reached yet. */
export type StageProgress = "done" | "now" | "pending" | "failed";

export interface ProposalStages {
  readonly voted: StageProgress;
  readonly committed: StageProgress;
  readonly applied: StageProgress;
}

const STAGES: Readonly<Record<ProposalRow["status"], ProposalStages>> = {
  open: { voted: "now", committed: "pending", applied: "pending" },
  accepted: { voted: "done", committed: "now", applied: "pending" },
  active: { voted: "done", committed: "done", applied: "now" },
  settled: { voted: "done", committed: "done", applied: "done" },
  rolled_back: { voted: "done", committed: "done", applied: "failed" },
  rejected: { voted: "failed", committed: "pending", applied: "pending" },
  expired: { voted: "failed", committed: "pending", applied: "pending" },
  withdrawn: { voted: "failed", committed: "pending", applied: "pending" },
  stale: { voted: "failed", committed: "pending", applied: "pending" },
};

export function proposalStages(status: ProposalRow["status"]): ProposalStages {
  return STAGES[status];
}

/** One sentence on where the proposal stands. */
export function statusSentence(proposal: ProposalRow): string {
  if (proposal.withoutVote && proposal.status !== "rolled_back")
    return `Set by ${proposerText(proposal.proposer)} without a vote`;
  const missing = Math.max(0, majorityOf(proposal.electorate) - proposal.accept);
  switch (proposal.status) {
    case "open":
      return proposal.decidedBy ? "Voting by interest" : `Voting: ${missing} more in favour needed`;
    case "accepted":
      return "Accepted, waiting to become active";
    case "active":
      return proposal.watch === null
        ? "Active: agents are applying it"
        : "Active: the rollback guard is waiting for the agents' reports";
    case "settled":
      return "Settled: every live agent has applied it";
    case "rolled_back":
      return "Rolled back: the previous value is restored";
    case "rejected":
      return proposal.decidedBy === "veto" ? "Rejected by a veto" : "Rejected by the vote";
    case "expired":
      return "Expired: no decision in time";
    case "withdrawn":
      return "Withdrawn by its proposer";
    case "stale":
      return `Stale: version ${proposal.changes[0]?.baseVersion} was superseded first`;
  }
}

/** Votes needed: more than half of the electorate as it was frozen when the proposal was opened. */
export function majorityOf(electorate: number): number {
  return Math.floor(electorate / 2) + 1;
}

export function votesSentence({ accept, reject, abstain, electorate }: ProposalRow): string {
  return `${accept} for, ${reject} against, ${abstain} abstained; ${majorityOf(electorate)} of ${electorate} needed`;
}

/** Describes the time between the first and the last agent applying the value. */
export function skewSentence(skewUs: number): string {
  return skewUs === 0 ? "all at the same time" : `${formatDuration(skewUs)} between first and last`;
}

/** Describes the health-check window of a guarded change: reports so far, and complaints against the rollback limit. */
export function watchSentence({ agents, limit, reports, complaints }: WatchRow): string {
  const all = Object.values(agents);
  const given = all.reduce((sum, metrics) => sum + metrics.length, 0);
  const against = all.filter((metrics) => metrics.some((metric) => metric > limit)).length;
  const who = against === 1 ? "1 agent does" : `${against} agents do`;
  return `${given} of ${pluralize(all.length * reports, "report")}; ${who} clearly worse, ${complaints} trigger a rollback`;
}

/** How many agents have applied the proposal, of all that were asked. */
export function appliedCount(proposal: ProposalRow): { readonly applied: number; readonly agents: number } {
  const stages = Object.values(proposal.stages);
  return { applied: stages.filter((agent) => agent.stage === "applied").length, agents: stages.length };
}

const STAGE_WORDS: Readonly<Record<AgentStage["stage"], string>> = {
  asked: "has not voted yet",
  accept: "voted for it, has not applied it yet",
  reject: "voted against it",
  abstain: "abstained",
  applied: "applied it",
  absent: "went down before it voted",
  unvoted: "had not voted when the vote closed",
};

export function stageWords(stage: AgentStage["stage"]): string {
  return STAGE_WORDS[stage];
}

/** The measured change of validation loss that led to the vote: lower is better. */
export function scoreText(score: number | null, metric?: AgentStage["metric"]): string {
  if (score === null) return "not measured";
  const change = metric?.isMaximized ? -score : score;
  const sign = change < 0 ? "−" : change > 0 ? "+" : "±";
  const word = score < 0 ? "better" : score > 0 ? "worse" : "equal";
  if (metric !== undefined) return `${metric.name} ${sign}${Math.abs(100 * score).toFixed(2)}%, ${word}`;
  return `loss ${sign}${Math.abs(score).toFixed(4)}, ${word}`;
}

/** The variables server calls the user "person". */
export function proposerText(proposer: string): string {
  return proposer === "person" ? "you" : proposer === "script" ? "the scenario" : proposer;
}
