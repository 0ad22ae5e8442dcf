/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { GATEWAY_EVENTS } from "../model/gateway.ts";

export const en = {
  "gateway.limit_exceeded": "{node} has allowed more than its limit of {limit} requests within one second.",
} satisfies MessagesFor<typeof GATEWAY_EVENTS>;
