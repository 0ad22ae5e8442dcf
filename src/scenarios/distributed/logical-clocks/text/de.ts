/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    letters:
      "Drei Knoten tauschen Nachrichten mit lokalen Zeitstempeln aus. Verstelle eine Uhr und vergleiche die Reihenfolge der Zeitstempel mit der kausalen.",
  },
  events: {
    "letter.sent": {
      novice: "{node} schreibt an {peer}.",
      operator: "{node} sendet Nachricht {letter} an {peer}; seine Uhr zeigt {wall} µs.",
    },
    "letter.read": {
      novice: "{node} liest, was {peer} geschrieben hat.",
      operator: "{node} empfängt Nachricht {letter} von {peer}; seine Uhr zeigt {wall} µs.",
    },
  },
};
