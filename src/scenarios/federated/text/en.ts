/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { FEDERATED_EVENTS } from "../model/server.ts";

export const en = {
  "federated.round_committed":
    "{node} committed round {round}: the {aggregator} of {updates:update|updates}.",
} satisfies MessagesFor<typeof FEDERATED_EVENTS>;
