/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { SEARCH_EVENTS } from "../model/events.ts";

export const en = {
  "search.improved": {
    importance: 2,
    novice: {
      by: "lossPercent",
      cases: { 0: "The team “{team}” has found a value as good as the best there is." },
      otherwise:
        "The team “{team}” has found a better value; it is still {lossPercent} % worse than the best.",
    },
    operator: "Team {team} is within {lossPercent} % of the optimum after {trials:trial|trials}.",
  },
} satisfies MessagesFor<typeof SEARCH_EVENTS>;
