/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "last-seats":
      "Fünf Kassen verkaufen dieselben Plätze mit fünf Replikationsverfahren. Eine Partition zeigt, welche verfügbar bleiben und welche überbuchen.",
  },
};
