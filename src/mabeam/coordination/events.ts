/** Domain events of the coordination monitor. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const COORDINATION_HEALTH_EVENTS = {
  "coordination.participant_suspected": {
    description: "A participant of a proposal has owed its vote or acknowledgement for too long.",
    importance: 3,
    measurements: ["number", "silentUs"],
    metadata: ["proposal", "agent", "owes"],
  },
  "coordination.participant_answered": {
    description: "A suspected participant has answered after all.",
    importance: 2,
    measurements: ["number"],
    metadata: ["proposal", "agent", "owes"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof COORDINATION_HEALTH_EVENTS> {}
}
