/** Domain events that the platform adds to those of learners and variables. */

import type { EventsOf, Term } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const PLATFORM_EVENTS = {
  "agent.trial_finished": {
    description:
      "An agent has tried another value of a hyperparameter; score is the loss saved, in millionths of a nat.",
    importance: 1,
    measurements: ["value", "score"],
    metadata: ["agent", "variable", "verdict"],
  },
  "agent.reconfigured": {
    description: "An agent has taken a setting that its config server pushed.",
    importance: 1,
    measurements: [],
    metadata: ["agent", "path", "value"],
  },
  "roster.changed": {
    description: "A request to add, start, stop, suspend, resume, migrate or retire an agent was committed.",
    importance: 3,
    measurements: [],
    metadata: ["verb", "agent", "home"],
  },
  "roster.request_refused": {
    description: "A lifecycle request was refused.",
    importance: 3,
    measurements: [],
    metadata: ["verb", "reason"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof PLATFORM_EVENTS, { value: Term }> {}
}
