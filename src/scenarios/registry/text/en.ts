/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { DESK_EVENTS } from "../model/desk.ts";

export const en = {
  "desk.taken": {
    importance: 3,
    novice: "A process on {node} now holds the name {desk}.",
    operator: "{node} registered the name {desk}.",
  },
  "desk.handed_over": {
    importance: 3,
    novice: "Two processes held the name {desk}. The one on {node} hands over its work and releases it.",
    operator: "{node} lost the name conflict for {desk} and handed {done:item|items} of work to {to:node}.",
  },
} satisfies MessagesFor<typeof DESK_EVENTS>;
