/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { SYNC_EVENTS } from "../model/events.ts";

export const en = {
  "sync.round_averaged": "Round {round} averaged the weights of {agents:agent|agents}.",
  "sync.rounds_mixed": "Round {round} was averaged before the weights of {late:agent|agents} had arrived.",
  "sync.round_abandoned": "Round {round} was abandoned: not every agent reached the barrier.",
  "sync.model_published": "{agent} published the model of round {round} with fencing token {token}.",
  "sync.write_refused": "The late write of {agent} was refused: its fencing token {token} is below {fence}.",
  "sync.model_overwritten": "{agent} overwrote the model of round {replaced} with that of round {round}.",
  "sync.weights_shared": "{agent} shared its weights for round {round}.",
  "sync.average_received": "{agent} received the average of round {round}.",
} satisfies MessagesFor<typeof SYNC_EVENTS>;
