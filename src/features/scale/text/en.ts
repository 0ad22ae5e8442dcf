/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { TOWN_EVENTS } from "../model/million-town.ts";

export const en = {
  "town.built": {
    importance: 3,
    novice: "The town on {node} is built: {residents} people live in it.",
    operator: "The town on {node} is built: {districts} districts, {residents} residents.",
  },
  "town.rumour_started": {
    importance: 2,
    novice: "Somebody in the town on {node} starts a rumour.",
    operator: "On {node}, rumour {rumour} starts in {houses:house|houses}.",
  },
} satisfies MessagesFor<typeof TOWN_EVENTS>;
