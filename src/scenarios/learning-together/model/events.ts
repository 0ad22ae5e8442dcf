/** The domain events of this feature. */

import type { EventsOf } from "#beam/kernel/index.ts";

export const SPECIALIST_EVENTS = {
  "specialist.started_sharing": {
    description: "An agent has begun to average its model with its peers' after each task.",
    importance: 2,
    measurements: [],
    metadata: ["agent"],
  },
  "specialist.stopped_sharing": {
    description: "An agent has gone back to learning alone.",
    importance: 2,
    measurements: [],
    metadata: ["agent"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SPECIALIST_EVENTS, { agent: string }> {}
}
