/** English sentences for the events of this feature. */

import type { CauseSearch, MessagesFor } from "#beam/world/messages.ts";
import type { EdgeParameters } from "../feature.ts";
import type { EDGE_EVENTS } from "../model/events.ts";

function cloudOf({ world }: CauseSearch): readonly number[] {
  return Array.from({ length: Number((world.parameters as EdgeParameters).cloudNodes) }, (_, index) => index);
}

export const en = {
  "edge.offline": {
    importance: 2,
    operator: "{agent} on {node} has lost its link and goes on offline.",
    cause: (_, past) => past.fault(cloudOf(past)),
  },
  "edge.caught_up": {
    importance: 2,
    operator:
      "{agent} has caught up in {durationUs}, with {tasks:offline task|offline tasks} and {versions:new version|new versions}.",
    cause: (_, past) => past.cure(cloudOf(past)),
  },
  "edge.vote_declined": {
    importance: 2,
    operator: "{agent} abstains on proposal {number}: it has not enough {shortage} to measure it.",
    cause: ({ data }, past) => past.event(["variables.proposal_opened"], { number: data.number }),
  },
} satisfies MessagesFor<typeof EDGE_EVENTS>;
