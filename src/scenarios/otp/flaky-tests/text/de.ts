/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "true-tests":
      "Ein Test läuft wiederholt in vier Varianten: mit festem Sleep, mit assert_receive, gegen einen langsameren Dienst und mit einem Prozess-Leak.",
  },
};
