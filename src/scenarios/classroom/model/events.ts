/** The domain events of a live class. */

import type { EventsOf } from "#beam/kernel/index.ts";

export const CLASSROOM_EVENTS = {
  "classroom.students_decided": {
    description: "An agent cast the vote of its students.",
    importance: 2,
    measurements: ["proposal", "accept", "reject"],
    metadata: ["agent", "decision"],
  },
  "classroom.digit_classified": {
    description: "The agents classified a drawing.",
    importance: 2,
    measurements: ["digit", "agreed", "answered"],
    metadata: ["student"],
  },
  "classroom.digit_unanswered": {
    description: "No agent answered for a drawing in time.",
    importance: 2,
    measurements: [],
    metadata: ["student"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof CLASSROOM_EVENTS> {}
}
