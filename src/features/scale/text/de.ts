/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    million:
      "Ein Knoten wächst auf eine Million Prozesse. Zoome bis zu einem einzigen hinein, oder töte einen Bezirk.",
  },
  events: {
    "town.built": {
      novice: "Die Stadt auf {node} ist gebaut: {residents} Leute wohnen darin.",
      operator: "Die Stadt auf {node} ist gebaut: {districts} Bezirke, {residents} Bewohner.",
    },
    "town.rumour_started": {
      novice: "Jemand in der Stadt auf {node} setzt ein Gerücht in die Welt.",
      operator: "Auf {node} beginnt Gerücht {rumour} in {houses:Haus|Häusern}.",
    },
  },
};
