/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "last-seats":
      "Ein Saal, fünf Kassen, fünf Protokolle. Bei 12 s werden zwei Kassen abgeschnitten. Wer verkauft weiter, und wer zu viel?",
  },
};
