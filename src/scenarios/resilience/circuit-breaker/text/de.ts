/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "fail-fast":
      "Drei Shops hängen von einem Bewertungsdienst ab, der nicht mehr antwortet. Einer wartet auf den Timeout, einer macht Retrys, einer hat einen Circuit Breaker.",
  },
};
