/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "eight-agents":
      "Drei Teams suchen die beste Lernrate: zufällig, unabhängig oder koordiniert. Welches braucht die wenigsten Trials?",
  },
  events: {
    "search.improved": {
      novice: {
        by: "lossPercent",
        cases: { "0": "Das Team „{team}“ hat das Optimum erreicht." },
        otherwise:
          "Das Team „{team}“ hat einen besseren Wert gefunden; er ist noch {lossPercent} % schlechter als das Optimum.",
      },
      operator: "Team {team} ist nach {trials:Trial|Trials} noch {lossPercent} % vom Optimum entfernt.",
    },
  },
};
