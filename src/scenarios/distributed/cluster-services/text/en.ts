/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../../engine/world/messages.ts";
import type { OPERATOR_EVENTS } from "../model/operator.ts";
import type { PRESS_EVENTS } from "../model/press.ts";

export const en = {
  "press.refused": {
    importance: 3,
    novice:
      "The press rejected a printer: its lock had expired, and another printer has used the press since.",
    operator: "The press rejected {printer} with stale fencing token {token}; the latest is {newest}.",
  },
  "election.handed_over": {
    importance: 3,
    operator: "{leader:node} leads, {tookUs} after {node} resigned.",
  },
} satisfies MessagesFor<typeof PRESS_EVENTS & typeof OPERATOR_EVENTS>;
