/** The sentences for the events of the tuning loop. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { TUNING_EVENTS } from "./events.ts";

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
    importance: ({ data }) => (data.cause === "aged" || data.cause === "undo" ? undefined : 2),
    operator: {
      by: "cause",
      cases: {
        load: "The load has changed, so the agents drop their evidence on {study} and measure again.",
        slo: "A service-level objective is missed, so the agents look for other values of {study}.",
        limit: "An interest is past its limit, so its agents look for other values of {study}.",
        interests: "The interests have changed, so the agents reconsider {study}.",
        breach: "A constraint is broken or kept again, so the agents reconsider {study}.",
        undo: "A change was undone, so the agents measure {study} again.",
        nodes: "Nodes have returned, so the agents drop their evidence on {study} and measure again.",
        level: "The objective of {study} has moved, so the agents drop their evidence and measure again.",
      },
      otherwise: "The evidence on {study} is old, so the agents measure again.",
    },
  },
  "tuning.controller_moved": {
    importance: 2,
    operator: {
      by: "cause",
      cases: {
        backlog: "A backlog is growing, so the controller moves {variable} from {from} to {value}.",
        late: "Answers are late, so the controller moves {variable} from {from} to {value}.",
        load_fell: "The load has fallen, so the controller moves {variable} from {from} to {value}.",
      },
      otherwise: "The controller could not end the overload, and leaves {variable} to the trials at {value}.",
    },
  },
  "tuning.guard_warned": {
    importance: 3,
    operator: {
      by: "warning",
      cases: {
        backlog: "A backlog is growing, so the guard undoes {change}.",
        slo: "A service-level objective is missed, so the guard undoes {change}.",
        level: "The tuned metric has got worse, so the guard undoes {change}.",
        constraint: "A constraint is broken, so the guard undoes {change}.",
      },
      otherwise: "The agents' models are ruined, so the guard undoes {change}.",
    },
  },
  "tuning.slow_effect": {
    importance: 2,
    operator:
      "A change of {study} takes about {settleMs} ms to show, so its trials now wait that long. Give it that settleMs to wait from the start.",
  },
  "tuning.vote_overruled": {
    importance: 3,
    operator: {
      by: "priority",
      cases: { veto: "{change} is vetoed: {reason}." },
      otherwise: "{change} passes whatever the other interests prefer: {reason}.",
    },
  },
  "tuning.limit_crossed": {
    importance: 2,
    operator: {
      by: "side",
      cases: { past: "The interest {interest} is past its limit of {limit}." },
      otherwise: "The interest {interest} is no longer past its limit.",
    },
  },
  "tuning.probation_waits": {
    importance: 2,
    operator: "{change} stays on probation until there are requests to judge it by.",
  },
} as const satisfies MessagesFor<typeof TUNING_EVENTS>;
