/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "true-tests":
      "Derselbe Test, immer wieder. Einer schläft und hofft, einer wartet auf Nachricht, einer misst einen langsameren Dienst, einer lässt etwas liegen. Wem glaubst du?",
  },
};
