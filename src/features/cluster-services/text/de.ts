/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "cluster-services":
      "Wer lebt, wer führt, was läuft wo? Bei 4 s hält n3 kurz inne; bei 8 s werden n4 und n5 mit ihren Aufgaben abgeschnitten.",
    "bully-election":
      "Der höchste lebende Knoten führt. Bei 3 s stürzt n5 ab, bei 8 s ist er zurück und übernimmt wieder; bei 13 s macht eine Trennung zwei Anführer.",
    "shared-press":
      "Fünf Drucker beginnen jedes Blatt gemeinsam und wechseln sich an einer Presse ab. Bei 3 s steht n3 fünf Sekunden still, mit oder ohne Sperre.",
  },
  events: {
    "press.refused": {
      novice:
        "Die Presse weist einen Drucker ab: Er war nicht mehr an der Reihe, und ein anderer hat seitdem gedruckt.",
      operator: "Die Presse hat {printer} mit Token {token} abgewiesen: Sie hat schon für {newest} gedruckt.",
    },
  },
};
