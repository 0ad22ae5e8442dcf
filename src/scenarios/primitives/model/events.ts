/** Domain events of the synchronous rounds, the model store and the compute budget. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const SYNC_EVENTS = {
  "sync.weights_shared": {
    description: "An agent gives its weights for a round. In the event store it has a vector clock.",
    importance: 1,
    measurements: ["round"],
    metadata: ["agent"],
  },
  "sync.average_received": {
    description: "An agent gets the average of a round. In the event store it has a vector clock.",
    importance: 1,
    measurements: ["round"],
    metadata: ["agent"],
  },
  "sync.round_averaged": {
    description: "The weights of a round were averaged.",
    importance: 1,
    measurements: ["round", "agents"],
  },
  "sync.rounds_mixed": {
    description: "An average was taken before all the weights of its round had arrived.",
    importance: 3,
    measurements: ["round", "late"],
  },
  "sync.round_abandoned": {
    description: "The barrier of a round did not open in time. The next round leaves out the silent agents.",
    importance: 3,
    measurements: ["round"],
  },
  "sync.model_published": {
    description: "The model store has accepted a write.",
    importance: 1,
    measurements: ["round", "token"],
    metadata: ["agent"],
  },
  "sync.write_refused": {
    description: "The model store has refused a write, because a later lock holder has been there.",
    importance: 3,
    measurements: ["round", "token", "fence"],
    metadata: ["agent"],
  },
  "sync.model_overwritten": {
    description: "An older model has replaced a newer one.",
    importance: 3,
    measurements: ["round", "replaced"],
    metadata: ["agent"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SYNC_EVENTS> {}
}
