/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { DRILL_EVENTS } from "../model/wake-me-drill.ts";

export const en = {
  "drill.cured": {
    importance: 3,
    novice: "Well done: {server} was the ill one. It was ill for {afterUs}, and starts afresh.",
    operator: "{server} was ill for {afterUs} and has been ended; its successor is well.",
  },
} satisfies MessagesFor<typeof DRILL_EVENTS>;
