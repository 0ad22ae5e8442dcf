/** Domain events of the tuning loop, and their sentences. */

import type { EventsOf } from "../../../engine/kernel/index.ts";
import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { Catalogue } from "../../foundation/telemetry/index.ts";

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
} as const satisfies Catalogue;

declare module "../../../engine/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof TUNING_EVENTS> {}
}

export const TUNING_MESSAGES = {
  "tuning.trial_started": {
    importance: ({ data }) => (data.nodes === "" ? undefined : 2),
    operator: {
      by: "purpose",
      cases: {
        holdback:
          "The nodes do worse since {change}. To see whether that is the cause, the old value runs on {nodes}.",
        probation: "{change} is on probation.",
      },
      otherwise: "Trial {trial} tries {change} on {nodes}.",
    },
  },
  "tuning.trial_ended": {
    importance: ({ data }) =>
      data.purpose !== "search" && data.verdict === "harmful" ? 3 : data.source === "live" ? 2 : 1,
    operator: "{change} {result}.",
  },
  "tuning.conditions_changed": {
    importance: ({ data }) => (data.cause === "aged" ? undefined : 2),
    operator: {
      by: "cause",
      cases: {
        load: "The load has changed, so the agents drop their evidence on {study} and measure again.",
        level: "The objective of {study} has moved, so the agents drop their evidence and measure again.",
      },
      otherwise: "The evidence on {study} is old, so the agents measure again.",
    },
  },
} as const satisfies MessagesFor<typeof TUNING_EVENTS>;
