/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "true-tests":
      "Ein Test mit festem Sleep schlägt zufällig fehl, einer mit assert_receive nicht. Die Diagramme zeigen auch einen langsameren Dienst und ein Prozess-Leak.",
  },
};
