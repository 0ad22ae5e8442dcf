/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { REGION_EVENTS } from "../model/events.ts";

export const en = {
  "regions.writes_failing": { importance: 3, operator: "The client's writes are timing out." },
  "regions.writes_succeeding": {
    importance: 3,
    operator: "The client's writes commit again, in {latencyUs}.",
  },
  "regions.cold_start": "The on-demand agent {agent} begins a cold start.",
  "regions.requests_refused": "The dispatcher's queue is full and refuses {count:request|requests}.",
} satisfies MessagesFor<typeof REGION_EVENTS>;
