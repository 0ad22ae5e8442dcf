/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "cluster-services":
      "Knoten erkennen Ausfälle, wählen einen Leader und verteilen Jobs neu. Ein Knoten, der nur abgetrennt ist, sieht aus wie ein toter.",
    "bully-election":
      "Der ranghöchste lebende Knoten ist Leader. Nach einem Absturz übernimmt er wieder, und eine Partition erzeugt zwei Leader.",
    "shared-press":
      "Fünf Drucker treffen sich an einer Barriere und teilen eine Presse über ein Lock. Pausiere den Halter, bis seine Lease abgelaufen ist: Kommt sein später Schreibvorgang durch?",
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
