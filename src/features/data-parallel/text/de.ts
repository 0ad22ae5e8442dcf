/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    straggler:
      "Acht Worker trainieren ein Modell, und einer ist viermal langsamer. Auf ihn warten, ohne ihn weitermachen, oder auf niemanden warten?",
  },
  events: {
    "training.measured": {
      novice: "Das Modell auf {node} wurde geprüft: Es liest {accuracy:percent} neuer Ziffern richtig.",
      operator:
        "Das Modell auf {node} nach {updates} Schritten ({way}): Verlust {loss}, Genauigkeit {accuracy:percent}[, Rückstand {staleness}].",
    },
  },
};
