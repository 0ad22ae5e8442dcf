/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    letters:
      "Drei Knoten schreiben einander, und jeder setzt seine eigene Uhrzeit auf den Brief. Welcher kam zuerst? Stell eine Uhr falsch und sieh noch einmal hin.",
  },
  events: {
    "letter.sent": {
      novice: "{node} schreibt an {peer}.",
      operator: "{node} schickt Brief {letter} an {peer}; seine Uhr zeigt {wall} µs.",
    },
    "letter.read": {
      novice: "{node} liest, was {peer} geschrieben hat.",
      operator: "{node} liest Brief {letter} von {peer}; seine Uhr zeigt {wall} µs.",
    },
  },
};
