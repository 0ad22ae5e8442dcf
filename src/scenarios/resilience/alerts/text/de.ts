/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "wake-me":
      "Server werden langsam, ohne Fehler zu melden. Vergleiche Alarmregeln nach Erkennungszeit und Fehlalarmen.",
    "on-call":
      "Ein Dispatcher und vier Server laufen normal, bis die Latenz steigt. Finde mit der Telemetrie den Fehler und den betroffenen Server.",
  },
  events: {
    "drill.cured": {
      novice: "Gut gemacht: {server} war der gestörte Server. Er wird nach {afterUs} neu gestartet.",
      operator: "{server} war {afterUs} lang gestört und wurde beendet; der neue Prozess ist gesund.",
    },
  },
};
