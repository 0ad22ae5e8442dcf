/** The domain events of model serving. */

import type { EventsOf } from "#beam/kernel/index.ts";

/** Too frequent for the trace: they only feed the node's metrics. */
export const METRIC_EVENTS = {
  "serving.request_received": {
    description: "An inference request reached a gateway.",
    importance: 1,
    measurements: [],
    metadata: [],
  },
  "serving.request_ended": {
    description: "A gateway answered an inference request, or failed it.",
    importance: 1,
    measurements: ["responseUs"],
    metadata: ["outcome"],
  },
  "serving.batch_ended": {
    description: "A node has computed a batch, whose time shows how much traffic it could serve.",
    importance: 1,
    measurements: ["headroomPercent"],
    metadata: [],
  },
} as const;

export const SERVING_EVENTS = {
  "serving.first_version": {
    description: "The first version went live, without a canary.",
    importance: 2,
    measurements: ["version"],
    metadata: ["source"],
  },
  "serving.canary_started": {
    description: "A new version gets a share of the requests.",
    importance: 2,
    measurements: ["version", "percent"],
    metadata: ["source"],
  },
  "serving.promoted": {
    description: "The canary became the stable version.",
    importance: 2,
    measurements: ["version"],
    metadata: ["reason"],
  },
  "serving.rolled_back": {
    description: "A version was taken out of service.",
    importance: 3,
    measurements: ["version"],
    metadata: ["reason"],
  },
  "serving.rescored": {
    description: "The data have drifted, and the stable version has another validation score on them.",
    importance: 2,
    measurements: ["version", "percent"],
    metadata: [],
  },
  "serving.labelled": {
    description: "An example that the user labelled was added to the agents' training.",
    importance: 2,
    measurements: [],
    metadata: ["label"],
  },
  "serving.refused": {
    description: "The model registry refused a user's command.",
    importance: 2,
    measurements: [],
    metadata: ["reason"],
  },
  "serving.requests_failing": {
    description:
      "Requests through the load balancer failed in the last second, after a second without failures.",
    importance: 3,
    measurements: ["count"],
    metadata: [],
  },
  "serving.requests_recovered": {
    description:
      "All requests through the load balancer succeeded in the last second, after a second with failures.",
    importance: 3,
    measurements: [],
    metadata: [],
  },
  "serving.answered": {
    description: "A user's inference request got its response.",
    importance: 2,
    measurements: ["status", "latencyUs"],
    metadata: ["result"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SERVING_EVENTS & typeof METRIC_EVENTS> {}
}
