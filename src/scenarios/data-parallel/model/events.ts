/** Domain events of data-parallel training. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/otp/index.ts";

export const TRAINING_EVENTS = {
  "training.measured": {
    description: "the shared model was evaluated on validation data",
    importance: 1,
    measurements: ["updates", "loss", "accuracy", "staleness"],
    metadata: ["way"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof TRAINING_EVENTS> {}
}
