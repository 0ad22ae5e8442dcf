/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { PRESS_EVENTS } from "../model/press.ts";

export const en = {
  "press.refused": {
    importance: 3,
    novice: "The press turns a printer away: its turn was over, and another one has printed since.",
    operator: "The press refused {printer} with token {token}: it has printed for {newest}.",
  },
} satisfies MessagesFor<typeof PRESS_EVENTS>;
