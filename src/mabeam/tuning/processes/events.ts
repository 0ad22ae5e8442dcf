/** Domain events of the tuning loop. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const TUNING_EVENTS = {
  "tuning.trial_started": {
    description:
      "A trial has begun. A live one runs on the given nodes, beside the current values on the others.",
    importance: 2,
    measurements: ["trial"],
    metadata: ["change", "source", "purpose", "by", "nodes"],
  },
  "tuning.trial_ended": {
    description: "The pooled evidence of a trial has led to a verdict.",
    importance: 2,
    measurements: ["trial"],
    metadata: ["change", "source", "purpose", "verdict", "result"],
  },
  "tuning.conditions_changed": {
    description: "The load or the objective has moved, so the evidence on these variables is dropped.",
    importance: 2,
    measurements: [],
    metadata: ["study", "cause"],
  },
  "tuning.controller_moved": {
    description:
      "The controller has moved a variable within its pre-approved range, or has left it to the trials.",
    importance: 2,
    measurements: ["value", "from"],
    metadata: ["variable", "cause"],
  },
  "tuning.guard_warned": {
    description: "A warning has made the guard roll back these values at once.",
    importance: 3,
    measurements: [],
    metadata: ["change", "warning"],
  },
  "tuning.slow_effect": {
    description:
      "A change of these live variables was seen to take this long to show, so their trials now wait as long.",
    importance: 2,
    measurements: ["settleMs"],
    metadata: ["study"],
  },
  "tuning.vote_overruled": {
    description:
      "A limit has decided a proposal in place of the protocol: by a veto, or because the change restores it.",
    importance: 2,
    measurements: ["trial"],
    metadata: ["change", "priority", "interest", "reason"],
  },
  "tuning.limit_crossed": {
    description: "With the agreed values, an interest has gone past its limit or come back within it.",
    importance: 2,
    measurements: [],
    metadata: ["interest", "side", "limit"],
  },
  "tuning.probation_waits": {
    description: "A probation has no requests to measure, and stays open until it has.",
    importance: 2,
    measurements: ["trial"],
    metadata: ["change"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof TUNING_EVENTS> {}
}
