/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { DESK_EVENTS } from "../model/desk.ts";

export const en = {
  "desk.taken": {
    importance: 3,
    novice: "Somebody on {node} now minds the {desk} desk.",
    operator: "{node} holds the name {desk} and does its work.",
  },
  "desk.handed_over": {
    importance: 3,
    novice: "The {desk} desk was minded twice. The one on {node} hands over its work and steps back.",
    operator: "{node} gave the name {desk} up and handed {done:piece|pieces} of work to {to:node}.",
  },
} satisfies MessagesFor<typeof DESK_EVENTS>;
