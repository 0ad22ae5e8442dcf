/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { LETTER_EVENTS } from "../scenarios/letters.ts";

export const en = {
  "letter.sent": {
    importance: 2,
    novice: "{node} sends a message to {peer}.",
    operator: "{node} sends message {letter} to {peer}; its clock shows {wall} µs.",
  },
  "letter.read": {
    importance: 2,
    novice: "{node} receives a message from {peer}.",
    operator: "{node} receives message {letter} from {peer}; its clock shows {wall} µs.",
  },
} satisfies MessagesFor<typeof LETTER_EVENTS>;
