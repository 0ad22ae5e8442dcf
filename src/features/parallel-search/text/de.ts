/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "eight-agents":
      "Drei Gruppen suchen dieselbe Lernrate: auf gut Glück, jeder Agent für sich, und alle zusammen. Wer findet sie mit den wenigsten Versuchen?",
  },
  events: {
    "search.improved": {
      novice: {
        by: "lossPercent",
        cases: { "0": "Das Team „{team}“ hat einen Wert gefunden, der so gut ist wie der beste." },
        otherwise:
          "Das Team „{team}“ hat einen besseren Wert gefunden; er ist noch {lossPercent} % schlechter als der beste.",
      },
      operator: "Team {team} ist nach {trials:Versuch|Versuchen} noch {lossPercent} % vom Optimum entfernt.",
    },
  },
};
