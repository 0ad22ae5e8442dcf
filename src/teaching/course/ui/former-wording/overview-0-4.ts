/** What the Overview of 0.4.0 said after a change of the traffic, a proposal or a forced value. */

import { formatCount } from "../../../../analysis/figures/numbers.ts";
import type { Change } from "../../../../analysis/incident/incident.ts";
import { nodesText } from "../../../../analysis/incident/words.ts";
import type { RequestedDecision, TuningRequest } from "../../../../analysis/tuning/read-request.ts";
import { settingText, withCapitalArticle } from "../../../../analysis/tuning/variable-wording.ts";
import { isAccepted, isByInterest } from "../../../../analysis/tuning/vote-wording.ts";
import { figureText } from "../../../../analysis/tuning/wording.ts";
import type { PlatformParameters } from "../../../../platform/cluster/index.ts";
import type { FormerInput, FormerWords } from "./releases.ts";
import { fullTallyText, reasonText } from "./votes-0-4.ts";

type Parameters = PlatformParameters & { readonly requestsPerSecond?: unknown };

export function formerWords({ facts: { request }, run }: FormerInput<"overview">): FormerWords {
  if (!request) return {};
  const { action, decision, trials } = request;
  const change = decision?.changes.map(({ words, to }) => settingText(words, to)).join(" with ") ?? "";
  if (action.kind === "propose" || action.kind === "force") {
    const cause = `You ${action.kind === "force" ? "forced" : "proposed"} ${change}.`;
    return decision ? { outcome: `${cause} ${decisionText(decision, trials, "It")}`.trim() } : {};
  }
  const response = decision ? decisionText(decision, trials, change) : searchText(request, run.parameters);
  return { outcome: `${trafficText(request, run.parameters)} ${withCapitalArticle(response)}`.trim() };
}

function trafficText({ action, hasMissedObjective }: TuningRequest, parameters: Parameters): string {
  if (action.kind !== "set_inference_load") return "";
  const requests = Number(action["requests"]);
  const factor = requests / Number(parameters.requestsPerSecond);
  const rate = `${formatCount(requests)} requests a second`;
  if (factor > 1 && hasMissedObjective)
    return `${factor === 10 ? "Ten times the traffic" : `Traffic of ${rate}`} filled the queues.`;
  return `Traffic ${factor === 1 ? "returned" : "changed"} to ${rate}.`;
}

function oldValues(changes: readonly Change[]): string {
  return changes.map(({ from }) => from).join(", ");
}

function searchText({ trials }: TuningRequest, parameters: Parameters): string {
  if (parameters.tuning === "off" || parameters.trialEveryTasks === 0)
    return "Tuning is off, so the agents change no value.";
  const changes = trials.flatMap((trial) => trial.changes);
  const [first] = changes;
  if (!first || changes.some(({ words }) => words.name !== first.words.name)) return "";
  const values = settingText(first.words, ...changes.map(({ to }) => to));
  const where = trials.length > 1 ? "at once" : `on ${nodesText(trials.flatMap(({ leased }) => leased))}`;
  return `The agents are trying ${values} ${where}, instead of ${first.from}.`;
}

function decisionText(
  decision: RequestedDecision,
  [trial]: TuningRequest["trials"],
  subject: string,
): string {
  const { proposal, changes } = decision;
  const { state, byInterest, votes } = proposal;
  if (trial?.purpose === "holdback" && proposal.isOnProbation)
    return `The nodes do worse now. To see whether the change is the cause, the old value ${oldValues(changes)} runs on ${nodesText(trial.leased)}.`;
  if (trial?.purpose === "vote" && state === "open")
    return `${subject} is being tried on ${nodesText(trial.leased)} before the vote.`;
  if (isAccepted(proposal)) return acceptedText(decision, subject);
  const tried = subject === "It" ? "" : `${subject} was tried. `;
  const evidence = isByInterest(byInterest) ? `${tried}${reasonText(byInterest)} ` : "";
  if (state === "open") return byInterest ? `${evidence}The agents are voting on it.` : "";
  const loss = byInterest?.decidedBy === "veto" ? "The change was vetoed" : "The agents voted it down";
  const end =
    state === "rejected"
      ? `${loss} (${fullTallyText(proposal, votes)})`
      : "The vote ended without a decision";
  return `${evidence}${end}, so the value stayed at ${oldValues(changes)}.`;
}

function harmText({ measured, changes }: RequestedDecision): string {
  if (measured === null) return "";
  const { name, unit, before, after, isProbation } = measured;
  const old = isProbation ? "before" : `with ${oldValues(changes)}`;
  return `: ${name} ${figureText(after, unit)}, against ${figureText(before, unit)} ${old}`;
}

function acceptedText(decision: RequestedDecision, subject: string): string {
  const { proposal, changes } = decision;
  const { state, probation, byInterest, needed, votes } = proposal;
  if (state === "rolled_back" || probation === "failed") {
    const why =
      probation === "failed" ? `${subject} did harm on probation${harmText(decision)}. So it` : subject;
    return `${why} ${state === "rolled_back" ? "was" : "is being"} rolled back to ${oldValues(changes)}.`;
  }
  const isRestoring = byInterest?.decidedBy === "limit" && byInterest.isOverruled;
  const won = isRestoring ? "was accepted because it restores a limit" : "won the vote";
  const chosen = needed === 0 ? subject : `${subject} ${won} (${fullTallyText(proposal, votes)}) and`;
  if (state === "accepted") return `${chosen} waits until an earlier change has ended its probation.`;
  // 0.4.0 went on "it is rolled back if it does harm", which would meet a later chapter's goal of a rollback.
  if (proposal.isOnProbation) return `${chosen} is on probation.`;
  return `${chosen} ${probation === "passed" ? "passed its probation" : "was kept"}.`;
}
