/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { PLATFORM_EVENTS } from "../model/events.ts";

export const en = {
  "agent.trial_finished": { operator: "{agent} tried {variable} = {value}; the verdict is {verdict}." },
  "roster.changed": {
    importance: 3,
    operator: {
      by: "verb",
      cases: {
        add: "{agent} was added to the team on {home}.",
        start: "{agent} is starting from its saved state.",
        stop: "{agent} is stopping and will not be restarted.",
        suspend: "{agent} is suspended: it neither trains nor votes.",
        resume: "{agent} trains and votes again.",
        migrate: "{agent} is moving to {home} with its state.",
        retire: "{agent} has retired from the team.",
      },
      otherwise: "The request to {verb} {agent} was committed.",
    },
  },
  "roster.request_refused": { importance: 3, operator: "The request was refused: {reason}." },
} as const satisfies MessagesFor<typeof PLATFORM_EVENTS>;
