/** The Decisions page of 0.6.0 told a vote that ended a surge with the titles of that incident's first and last cards. */

import { incidentCards } from "../../../../analysis/incident/cards.ts";
import { changeText } from "../../../../analysis/incident/response-text.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { data }, run }: FormerInput<"coordination">): FormerWords {
  const incident = run.incident?.previous ?? run.incident;
  if (!data?.findings?.isCure || incident == null) return {};
  const cards = incidentCards(incident);
  return { outcome: `${cards[0]?.title} The agents ${changeText(data.findings)}. ${cards.at(-1)?.title}` };
}
