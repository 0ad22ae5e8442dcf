/** What the Overview of 0.5.0 said about an interest's lower limit, and about a vote that its cards did not tell. */

import { incidentText } from "../../../../analysis/incident/cards.ts";
import { findResponse } from "../../../../analysis/incident/incident.ts";
import { variableTitle } from "../../../../analysis/tuning/variable-wording.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

const BALLOTS_SHOWN_US = 4_000_000;

export function formerWords({ assigns: { data }, run }: FormerInput<"overview">): FormerWords {
  const { incident, nowUs } = run;
  const { limit, decidedBy } = (incident && findResponse(incident, "decision")) ?? {};
  const vote = data?.loop?.vote ?? data?.loop?.lastVote;
  const isNoted = vote && nowUs - (vote.decidedUs ?? nowUs) < BALLOTS_SHOWN_US && data?.loop?.told;
  const isToldAction = incident?.status !== "routine" && vote?.id === data?.loop?.told?.vote?.id;
  return {
    outcome:
      incident && decidedBy === "limit" && limit?.isMinimum
        ? incidentText(incident).replace(`${limit.name} limit`, () => `${limit.name} minimum`)
        : undefined,
    shows: isNoted && !isToldAction ? [`vote: ${variableTitle(vote.words)} ${vote.candidate}`] : undefined,
  };
}
