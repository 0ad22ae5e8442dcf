/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { TRAINING_EVENTS } from "../model/events.ts";

export const en = {
  "training.measured": {
    novice: "The model on {node} was evaluated: it classifies {accuracy:percent} of unseen digits correctly.",
    operator:
      "The model on {node} after {updates} updates ({way}): loss {loss}, accuracy {accuracy:percent}[, staleness {staleness}].",
  },
} satisfies MessagesFor<typeof TRAINING_EVENTS>;
