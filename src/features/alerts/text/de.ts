/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "wake-me": "Server werden krank und sagen nichts. Welche Regel weckt dich rechtzeitig, welche umsonst?",
    "on-call":
      "Vier Server antworten einer Zentrale. Einmal passiert einem von ihnen etwas, und die Zentrale sieht nur langsame Antworten. Was ist es, und wo?",
  },
  events: {
    "drill.cured": {
      novice: "Gut gemacht: {server} war der kranke. Er war {afterUs} lang krank und fängt neu an.",
      operator: "{server} war {afterUs} lang krank und wurde beendet; sein Nachfolger ist gesund.",
    },
  },
};
