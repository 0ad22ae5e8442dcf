/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "learning-cluster":
      "Zehn Agenten auf fünf Knoten trainieren einen Ziffernklassifikator und stimmen über die Lernrate ab. Beende den Leader oder partitioniere das Netz.",
    "partition-3-2":
      "Zehn Agenten trainieren auf fünf Knoten. Trenne den Leader mit einem Follower ab: Nur die Mehrheit kann Vorschläge committen.",
    "variable-rollback":
      "Schlage eine viel größere Lernrate vor. Sie gewinnt die Abstimmung, schadet dann dem Training und wird automatisch zurückgerollt.",
  },
};
