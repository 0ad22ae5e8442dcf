/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { SEARCH_EVENTS } from "../model/events.ts";

export const en = {
  "search.improved": {
    importance: 2,
    novice: {
      by: "lossPercent",
      cases: { 0: "Team “{team}” has reached the optimum." },
      otherwise: "Team “{team}” found a better value, still {lossPercent}% worse than the optimum.",
    },
    operator: "Team {team} is within {lossPercent}% of the optimum after {trials:trial|trials}.",
  },
} satisfies MessagesFor<typeof SEARCH_EVENTS>;
