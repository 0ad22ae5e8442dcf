/** The domain events of agents on devices. */

import type { EventsOf } from "#beam/kernel/index.ts";

export const EDGE_EVENTS = {
  "edge.offline": {
    description: "An agent's device has lost its link to the cloud.",
    importance: 2,
    measurements: [],
    metadata: ["agent"],
  },
  "edge.caught_up": {
    description: "An agent has merged its offline training and applied the newest versions.",
    importance: 2,
    measurements: ["tasks", "versions", "durationUs"],
    metadata: ["agent"],
  },
  "edge.vote_declined": {
    description: "An agent abstains because it cannot afford to measure a proposal.",
    importance: 2,
    measurements: ["number"],
    metadata: ["agent", "shortage"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof EDGE_EVENTS, { agent: string }> {}
}
