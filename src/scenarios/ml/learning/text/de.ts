/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "learning-cluster":
      "Zehn Agenten auf fünf Knoten trainieren einen Ziffernklassifikator und stimmen über die Lernrate ab. Beende den Leader oder partitioniere das Netz.",
    "partition-3-2":
      "Bei 6 s trennt eine Partition n1 und n2 von n3, n4 und n5; bei 14 s endet sie. Nur die Mehrheit kann Vorschläge committen.",
    "variable-rollback":
      "Bei 2 s wird eine viel größere Lernrate vorgeschlagen. Sie gewinnt die Abstimmung, schadet dann dem Training und wird automatisch zurückgerollt.",
  },
};
