/** What a gateway records in its own node's telemetry. Malformed requests are left out: they say nothing about the node. */

import type { DeclaredMetric } from "../../../platform/foundation/telemetry/index.ts";

/** The response time of a request that failed. No setting changes it, so that shedding load never looks fast. */
export const FAILURE_PENALTY_US = 3_000_000;

export const METRICS = {
  requests: {
    id: "serving.requests",
    title: "Inference requests",
    hint: "Requests that have reached the node's gateway.",
    kind: "counter",
    unit: "",
    event: "serving.request_received",
  },
  failed: {
    id: "serving.failed",
    title: "Failed inference requests",
    hint: "Requests that the gateway refused, or could not answer.",
    kind: "counter",
    unit: "",
    event: "serving.request_ended",
    only: ["outcome", "failed"],
  },
  responseMs: {
    id: "serving.response_ms",
    title: "Inference response time",
    hint: `From a request's arrival at the gateway to its response. A failure counts as ${FAILURE_PENALTY_US / 1_000_000} s.`,
    kind: "histogram",
    unit: "ms",
    event: "serving.request_ended",
    value: "responseUs",
    divideBy: 1_000,
  },
} as const satisfies Record<string, DeclaredMetric>;
