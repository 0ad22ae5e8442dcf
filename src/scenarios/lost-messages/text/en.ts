/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { PARTICIPANT_EVENTS } from "../model/participant.ts";

export const en = {
  "participant.sent": {
    importance: 2,
    operator: "{node} sends a message to {peer}.",
  },
  "participant.received": {
    importance: 2,
    operator: "{node} receives a message from {peer}.",
  },
} satisfies MessagesFor<typeof PARTICIPANT_EVENTS>;
