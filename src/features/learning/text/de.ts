/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "learning-cluster":
      "In diesem Tab läuft ein fehlertoleranter Cluster lernender Agenten. Mach ihn kaputt.",
    "partition-3-2":
      "Bei 6 s wird das Netz getrennt: hier n1, n2, dort n3, n4, n5. Bei 14 s heilt es. Wer darf inzwischen entscheiden?",
    "variable-rollback":
      "Bei 2 s schlägt jemand vor, in viel größeren Schritten zu lernen. Die Agenten messen, dass es hilft, und stimmen zu; dann schadet es. Wer nimmt es zurück?",
  },
};
