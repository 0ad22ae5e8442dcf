/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    million:
      "Ein Knoten startet eine Million Prozesse. Beende einen ganzen Teilbaum oder zoome in der Prozesskarte bis zu einem einzelnen hinein.",
  },
  events: {
    "town.built": {
      novice: "{node} hat alle {residents} Prozesse gestartet.",
      operator: "{node} hat {residents} Prozesse in {districts} Bezirken gestartet.",
    },
    "town.rumour_started": {
      novice: "Auf {node} beginnt sich eine Nachricht von Prozess zu Prozess zu verbreiten.",
      operator: "Auf {node} beginnt Gossip-Runde {rumour} in {houses:Gruppe|Gruppen}.",
    },
  },
};
