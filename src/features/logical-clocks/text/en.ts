/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { LETTER_EVENTS } from "../scenarios/letters.ts";

export const en = {
  "letter.sent": {
    importance: 2,
    novice: "{node} writes to {peer}.",
    operator: "{node} sends letter {letter} to {peer}; its clock shows {wall} µs.",
  },
  "letter.read": {
    importance: 2,
    novice: "{node} reads what {peer} wrote.",
    operator: "{node} reads letter {letter} from {peer}; its clock shows {wall} µs.",
  },
} satisfies MessagesFor<typeof LETTER_EVENTS>;
