/** Domain events of data-parallel training. */

import type { EventsOf } from "../../../../engine/kernel/index.ts";
import type { DomainEvent } from "../../../../engine/otp/index.ts";

export const TRAINING_EVENTS = {
  "training.measured": {
    description: "the shared model was evaluated on validation data",
    importance: 1,
    measurements: ["updates", "loss", "accuracy", "staleness"],
    metadata: ["way"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

declare module "../../../../engine/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof TRAINING_EVENTS> {}
}
