/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "unused-setting":
      "Lookups sind auf zwei Knoten langsam. Beide werden auf das ETS-Backend umgestellt, aber nur eine Registry beachtet die Einstellung.",
    "split-heal-registry":
      "Fünf Knoten teilen eine globale Registry. In einem Netsplit registrieren beide Seiten dieselben Namen; danach werden die Konflikte aufgelöst.",
  },
  events: {
    "desk.taken": {
      novice: "Ein Prozess auf {node} hat jetzt den Namen {desk}.",
      operator: "{node} hat den Namen {desk} registriert.",
    },
    "desk.handed_over": {
      novice:
        "Zwei Prozesse hatten den Namen {desk}. Der auf {node} übergibt seine Arbeit und gibt ihn frei.",
      operator:
        "{node} hat den Namenskonflikt um {desk} verloren und {done:Aufgabe|Aufgaben} an {to:node} übergeben.",
    },
  },
};
