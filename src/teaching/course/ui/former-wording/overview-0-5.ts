/** What the Overview of 0.5.0 said about a capacity, a decision and an interest's lower limit, and about a vote that its cards did not tell. */

import { incidentText } from "../../../../analysis/incident/cards.ts";
import { findResponse, type Incident } from "../../../../analysis/incident/incident.ts";
import { variableTitle } from "../../../../analysis/tuning/variable-wording.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

const BALLOTS_SHOWN_US = 4_000_000;

/** The cards before their sentences got nouns, and times of recovery got tenths of a second. */
function formerText(incident: Incident): string {
  const { cause, impact } = incident;
  const { limit, changes } = findResponse(incident, "decision") ?? {};
  const unit = cause.kind === "action" && cause.action.kind === "set_config" ? " a second" : "";
  return incidentText(incident)
    .replace(/could answer (?:only )?([\d\s]+) requests a second/, `could answer $1${unit}`)
    .replace(
      /They (chose|voted for|voted to set) .*?\.(?= |$)/,
      (_, verb) => `They ${verb === "chose" ? verb : "voted for"} ${changes?.[0]?.to}.`,
    )
    .replace("comes before the agents' interests", "comes first")
    .replace(`${limit?.name} limit`, (same) => (limit?.isMinimum ? `${limit.name} minimum` : same))
    .replace(/Recovered in ([\d.]+)\ss/, (same, time) =>
      impact?.harmedSeconds ? `Recovered in ${Math.round(Number(time))} s` : same,
    );
}

export function formerWords({ assigns: { data }, run }: FormerInput<"overview">): FormerWords {
  const { nowUs } = run;
  const incident = run.incident?.previous ?? run.incident;
  const vote = data?.loop?.vote ?? data?.loop?.lastVote;
  const isNoted = vote && nowUs - (vote.decidedUs ?? nowUs) < BALLOTS_SHOWN_US && data?.loop?.told;
  const isToldAction = run.incident?.status !== "routine" && vote?.id === data?.loop?.told?.vote?.id;
  return {
    outcome: incident && formerText(incident) !== incidentText(incident) ? formerText(incident) : undefined,
    shows: isNoted && !isToldAction ? [`vote: ${variableTitle(vote.words)} ${vote.candidate}`] : undefined,
  };
}
