/** Domain events of a study of an objective function. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/otp/index.ts";

export const OBJECTIVE_EVENTS = {
  "objective.evaluated": {
    description: "a trial is complete",
    importance: 1,
    measurements: ["trial", "value"],
    metadata: ["worker"],
  },
  "objective.improved": {
    description: "a trial is better than all before it",
    importance: 2,
    measurements: ["trial", "value"],
    metadata: ["worker"],
  },
  "objective.infeasible": {
    description: "a trial failed because the objective gave NaN or an infinity",
    importance: 1,
    measurements: ["trial"],
    metadata: ["worker"],
  },
  "objective.trial_failed": {
    description: "the worker of a trial is gone; its point is tried once more",
    importance: 2,
    measurements: ["trial"],
    metadata: ["worker"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof OBJECTIVE_EVENTS> {}
}
