/** The events of the replicas and the trainer. */

import type { EventsOf } from "#beam/kernel/index.ts";

export const PBFT_SCENARIO_EVENTS = {
  "pbft.request_accepted": {
    description: "The trainer has f + 1 matching replies to its request.",
    importance: 1,
    measurements: ["waitedUs", "accuracy"],
    metadata: ["version"],
  },
  "pbft.view_started": {
    description: "A new primary has a quorum of view-change messages.",
    importance: 3,
    measurements: [],
    metadata: ["view"],
  },
  "pbft.state_transferred": {
    description: "A replica that fell behind has installed a stable checkpoint.",
    importance: 2,
    measurements: [],
    metadata: ["sequence"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof PBFT_SCENARIO_EVENTS> {}
}
