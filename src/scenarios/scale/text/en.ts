/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { TOWN_EVENTS } from "../model/million-town.ts";

export const en = {
  "town.built": {
    importance: 3,
    novice: "{node} has started all {residents} processes.",
    operator: "{node} has started {residents} processes in {districts} districts.",
  },
  "town.rumour_started": {
    importance: 2,
    novice: "On {node} a message starts spreading from process to process.",
    operator: "On {node}, gossip round {rumour} starts in {houses:group|groups}.",
  },
} satisfies MessagesFor<typeof TOWN_EVENTS>;
