/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "cluster-services":
      "Knoten erkennen Ausfälle, wählen einen Leader und verteilen Jobs neu. Bei 4 s pausiert n3 kurz; bei 8 s werden n4 und n5 abgetrennt.",
    "bully-election":
      "Der ranghöchste lebende Knoten ist Leader. n5 stürzt bei 3 s ab und übernimmt bei 8 s wieder; eine Partition bei 13 s erzeugt zwei Leader.",
    "shared-press":
      "Fünf Drucker treffen sich an einer Barriere und teilen eine Presse über ein Lock. Bei 3 s pausiert n3 fünf Sekunden, womöglich mit dem Lock.",
  },
  events: {
    "press.refused": {
      novice:
        "Die Presse weist einen Drucker ab: Sein Lock war abgelaufen, und ein anderer hat seitdem gedruckt.",
      operator:
        "Die Presse hat {printer} mit dem veralteten Fencing-Token {token} abgewiesen; das neueste ist {newest}.",
    },
  },
};
