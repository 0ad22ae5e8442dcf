/** The domain events of the client and the dispatcher. */

import type { EventsOf } from "#beam/kernel/index.ts";

export const REGION_EVENTS = {
  "regions.writes_failing": {
    description: "A write has timed out after one had succeeded.",
    importance: 3,
    measurements: [],
    metadata: [],
  },
  "regions.writes_succeeding": {
    description: "A write has succeeded after one had timed out.",
    importance: 3,
    measurements: ["latencyUs"],
    metadata: [],
  },
  "regions.cold_start": {
    description: "An on-demand agent has started a new process.",
    importance: 2,
    measurements: [],
    metadata: ["agent"],
  },
  "regions.requests_refused": {
    description: "The dispatcher's queue is full.",
    importance: 2,
    measurements: ["count"],
    metadata: [],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof REGION_EVENTS> {}
}
