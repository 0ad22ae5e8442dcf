/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { DRILL_EVENTS } from "../model/wake-me-drill.ts";

export const en = {
  "drill.cured": {
    importance: 3,
    novice: "Well done: {server} was the degraded server. It restarts after {afterUs} of slow replies.",
    operator: "{server} was degraded for {afterUs} and was killed; its replacement is healthy.",
  },
} satisfies MessagesFor<typeof DRILL_EVENTS>;
