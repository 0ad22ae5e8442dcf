/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { EDGE_EVENTS } from "../model/events.ts";

export const en = {
  "edge.offline": "{agent} on {node} has lost its link and goes on offline.",
  "edge.caught_up":
    "{agent} has caught up in {durationUs}, with {tasks:offline task|offline tasks} and {versions:new version|new versions}.",
  "edge.vote_declined": "{agent} abstains on proposal {number}: it has not enough {shortage} to measure it.",
} satisfies MessagesFor<typeof EDGE_EVENTS>;
