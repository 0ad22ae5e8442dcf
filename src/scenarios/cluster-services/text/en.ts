/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { OPERATOR_EVENTS } from "../model/operator.ts";
import type { PRESS_EVENTS } from "../model/press.ts";

export const en = {
  "press.refused": {
    importance: 3,
    novice: "The store rejected a node: its lock had expired, and another node has used the store since.",
    operator: "The store rejected {printer} with stale fencing token {token}; the latest is {newest}.",
  },
  "election.handed_over": {
    importance: 3,
    operator: "{leader:node} leads, {tookUs} after {node} resigned.",
  },
} satisfies MessagesFor<typeof PRESS_EVENTS & typeof OPERATOR_EVENTS>;
