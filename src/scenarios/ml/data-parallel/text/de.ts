/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    straggler:
      "Einer von acht Workern ist viermal langsamer. Vergleiche synchrones SGD, Backup-Worker und asynchrones SGD.",
  },
  events: {
    "training.measured": {
      novice: "Das Modell auf {node} wurde geprüft: Es erkennt {accuracy:percent} neuer Ziffern richtig.",
      operator:
        "Das Modell auf {node} nach {updates} Updates ({way}): Loss {loss}, Genauigkeit {accuracy:percent}[, Staleness {staleness}].",
    },
  },
};
