/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "unused-setting":
      "Namen nachzuschlagen dauert auf zwei Knoten lange. Bei 5 s sollen beide sie an einem schnelleren Ort führen. Beide sagen, dass sie es tun: Wer tut es?",
    "split-heal-registry":
      "Fünf Knoten teilen sich ihre Namen. Bei 4 s lässt eine Trennung jede Seite die Schalter der anderen besetzen; bei 10 s heilt sie: Wer gibt nach?",
  },
  events: {
    "desk.taken": {
      novice: "Der Schalter {desk} ist jetzt auf {node} besetzt.",
      operator: "{node} hat den Namen {desk} und macht dessen Arbeit.",
    },
    "desk.handed_over": {
      novice:
        "Der Schalter {desk} war doppelt besetzt. Der auf {node} übergibt seine Arbeit und tritt zurück.",
      operator: "{node} hat den Namen {desk} aufgegeben und {done:Arbeit|Arbeiten} an {to:node} übergeben.",
    },
  },
};
