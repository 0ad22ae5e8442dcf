/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { SPECIALIST_EVENTS } from "../model/events.ts";

export const en = {
  "specialist.started_sharing": "{agent} now averages its model with a random peer's after each task.",
  "specialist.stopped_sharing": "{agent} now learns alone.",
} satisfies MessagesFor<typeof SPECIALIST_EVENTS>;
