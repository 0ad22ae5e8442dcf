/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "fail-fast":
      "Drei Läden fragen ein gesundes Lager und Bewertungen, die nach 5 s verstummen. Einer wartet, einer versucht es wieder, einer gibt schnell auf. Wer kann noch verkaufen?",
  },
};
