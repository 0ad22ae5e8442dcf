/** What a gateway records in its own node's telemetry. Malformed requests are left out: they say nothing about the node. */

import type { DeclaredMetric } from "#foundation/telemetry/index.ts";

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
    hint: "From a request's arrival at the gateway to its answer. Failed requests are left out.",
    kind: "histogram",
    unit: "ms",
    event: "serving.request_ended",
    only: ["outcome", "answered"],
    value: "responseUs",
    divideBy: 1_000,
  },
  headroom: {
    id: "serving.headroom",
    title: "Headroom",
    hint: "How many times its present traffic the node could serve, by the time that its batches take.",
    kind: "histogram",
    unit: "×",
    event: "serving.batch_ended",
    value: "headroomPercent",
    divideBy: 100,
  },
} as const satisfies Record<string, DeclaredMetric>;
