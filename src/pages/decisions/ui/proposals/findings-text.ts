/** The headline of a vote that the measurements have decided: what the agents did, and why. The Overview tells the incident. */

import { changeText } from "../../../../analysis/incident/response-text.ts";
import { settingsText } from "../../../../analysis/incident/words.ts";
import { figureText } from "../../../../analysis/tuning/wording.ts";
import type { TopicOutcome } from "../../../../web/picture/topic.tsx";
import type { CoordinationData, Findings, ShownProposal } from "../../view/proposals/assigns.ts";

/** What the agents did with the proposal, as the rest of a sentence that begins with "The agents". */
function deedText({ state, by }: ShownProposal, findings: Findings): string {
  const values = `${by === "user" ? "your proposal of " : ""}${settingsText(findings.changes)}`;
  if (state === "open") return `are voting on ${values}`;
  if (state === "rejected") return `rejected ${values}`;
  if (state === "rolled_back") return `accepted ${values}, but it was later rolled back`;
  return by === "user" || state === "accepted" ? `accepted ${values}` : changeText(findings);
}

/** What the candidate's trial has measured. */
function trialText({ state, probation }: ShownProposal, { finding, quantity, pooled }: Findings): string {
  if (state === "rolled_back") return probation === "failed" ? "It did harm during its probation." : "";
  if (finding !== null) return `It ${finding}.`;
  if (pooled === null) return "";
  const [before, after] = [pooled.before, pooled.after].map((one) => figureText(one, quantity.unit));
  if (before === after) return `In its trial, the ${quantity.name} stayed at ${before}.`;
  const isGain = pooled.after > pooled.before === quantity.isMaximized;
  const doubt = isGain && state === "rejected" ? ", which was not enough" : "";
  return `In its trial, the ${quantity.name} ${pooled.after > pooled.before ? "rose" : "fell"} from ${before} to ${after}${doubt}.`;
}

function toneOf({ state }: ShownProposal, { rows, isCure }: Findings): TopicOutcome["tone"] {
  if (state === "rolled_back") return "warning";
  if (state === "open") return "pending";
  const isFlawed = rows.some(({ role, isFailing }) => role === "candidate" && isFailing);
  return state === "rejected" || (isFlawed && !isCure) ? "neutral" : "good";
}

export function findingsOutcome({ shown, findings }: CoordinationData): TopicOutcome | undefined {
  if (shown === null || findings === null) return undefined;
  const hasFailed = shown.state === "rejected" || shown.state === "rolled_back";
  const sentences = [
    findings.isCure && "The service missed an objective.",
    `The agents ${deedText(shown, findings)}.`,
    // If the change restored an objective, the picture already shows the trial's figures.
    (hasFailed || !findings.isCure) && trialText(shown, findings),
  ];
  return { tone: toneOf(shown, findings), text: sentences.filter(Boolean).join(" ") };
}
