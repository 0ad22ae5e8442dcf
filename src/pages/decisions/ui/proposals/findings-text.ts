/** The headline of a vote that the measurements have decided: what happened, what the agents did about it, and the result. */

import { incidentTone, problemCard } from "../../../../analysis/incident/cards.ts";
import type { Incident } from "../../../../analysis/incident/incident.ts";
import { changeText } from "../../../../analysis/incident/response-text.ts";
import { resultCard } from "../../../../analysis/incident/result-card.ts";
import { settingsText } from "../../../../analysis/incident/words.ts";
import { figureText } from "../../../../analysis/tuning/wording.ts";
import type { TopicOutcome } from "../../../../web/picture/topic.tsx";
import type { CoordinationData, Findings, ShownProposal } from "../../view/proposals/assigns.ts";

/** "Traffic rose to 1 000 requests a second.", as on the Overview's first card. */
export function causeText(incident: Incident | null | undefined): string | undefined {
  return incident ? problemCard(incident).title : undefined;
}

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

function toneOf({ state }: ShownProposal, { rows }: Findings, result: Incident | null): TopicOutcome["tone"] {
  if (state === "rolled_back") return "warning";
  if (result !== null && result.status !== "fixed") return incidentTone(result);
  if (state === "open") return "pending";
  const isFlawed = rows.some(({ role, isFailing }) => role === "candidate" && isFailing);
  return state === "rejected" || (isFlawed && result === null) ? "neutral" : "good";
}

export function findingsOutcome({ shown, findings, occasion }: CoordinationData): TopicOutcome | undefined {
  if (shown === null || findings === null) return undefined;
  const { cause = null, result = null, earlierCure = null, later = null } = occasion ?? {};
  const deed = deedText(shown, findings);
  const hasFailed = shown.state === "rejected" || shown.state === "rolled_back";
  const sentences = [
    causeText(cause) ?? (findings.isCure && "The service missed an objective."),
    `The agents ${earlierCure ? changeText(earlierCure) : deed}.`,
    // If the change restored an objective, the picture already shows the trial's figures.
    (hasFailed || (result === null && !findings.isCure)) && trialText(shown, findings),
    result && resultCard(result).title,
    earlierCure && `${shown.state === "open" ? "Now" : "Later"} they ${deed}.`,
    causeText(later) ?? (cause?.cure && `${cause.cure.text}.`),
  ];
  return { tone: toneOf(shown, findings, result), text: sentences.filter(Boolean).join(" ") };
}
