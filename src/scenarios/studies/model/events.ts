/** Domain events of a study. */

import type { EventsOf, Term } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/otp/index.ts";

export const STUDY_EVENTS = {
  "study.trial_complete": {
    description: "a trial completed; errorPercent is its validation error",
    importance: 1,
    measurements: ["trial", "errorPercent"],
    metadata: ["agent"],
  },
  "study.trial_pruned": {
    description: "a trial was pruned because earlier trials did better at the same step",
    importance: 1,
    measurements: ["trial", "reports", "errorPercent"],
    metadata: ["agent"],
  },
  "study.trial_failed": {
    description: "a trial failed because its agent exited; its hyperparameters will be retried",
    importance: 2,
    measurements: ["trial"],
    metadata: ["agent"],
  },
  "study.improved": {
    description: "a trial set a new best validation error",
    importance: 2,
    measurements: ["trial", "errorPercent"],
    metadata: ["agent"],
  },
  "study.ended": {
    description:
      "the study finished and proposed its best hyperparameters; accuracyPercent is the voting agents' current held-out accuracy",
    importance: 3,
    measurements: ["trial", "accuracyPercent"],
    metadata: [],
  },
  "study.answered": {
    description:
      "the study's proposal ended as settled, rejected, rolled_back or refused; includes the agents' accuracy before and after",
    importance: 3,
    measurements: ["trial", "accuracyPercent", "beforePercent"],
    metadata: ["proposal", "state", "reason"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents
    extends EventsOf<
      typeof STUDY_EVENTS,
      { accuracyPercent?: number | null; beforePercent: number | null; proposal?: Term; reason?: Term }
    > {}
}
