/** Mistakes that can be switched on, to show that the checkers find them. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import {
  CACHES_ROUTE,
  CACHES_SETTINGS,
  DRAIN_DOES_NOT_WAIT,
  FORGETS_UNANSWERED,
  HIDES_LATE,
  IGNORES_VERDICT,
  KEEPS_ONE_REQUEST,
  KEEPS_STALE_SCORE,
  MIXES_UP_BATCH,
  OVERWRITES_VERSION,
} from "./model/names.ts";

export const SEEDED_BUGS: readonly SeededBug[] = [
  {
    id: MIXES_UP_BATCH,
    component: "model replica",
    description:
      "A batch's results are handed out in reverse order, so callers get each other's predictions.",
    invariant: "Prediction matches version",
    checker: "serving_prediction_matches_version",
    scenario: "serving",
  },
  {
    id: CACHES_ROUTE,
    component: "inference gateway",
    description: "When a canary ends, the gateway keeps its last route and misses the promotion or rollback.",
    invariant: "Live versions only",
    checker: "serving_routes_to_live_version",
    scenario: "serving",
  },
  {
    id: KEEPS_ONE_REQUEST,
    component: "inference gateway",
    description:
      "The gateway remembers only its newest request, so one that is still in flight is never answered.",
    invariant: "Every request is answered",
    checker: "serving_answers_every_request",
    scenario: "serving",
  },
  {
    id: OVERWRITES_VERSION,
    component: "model registry",
    description:
      "A model is stored under the version number of the last one from the same source, like a mutable tag.",
    invariant: "Immutable versions",
    checker: "serving_versions_immutable",
    scenario: "serving",
    plan: ["at 2 s: deploy a bad model", "at 3 s: withdraw the newest model", "at 4 s: deploy a bad model"],
  },
  {
    id: IGNORES_VERDICT,
    component: "model registry",
    description: "A canary is promoted when its analysis ends, whatever the verdict.",
    invariant: "Measured promotion",
    checker: "serving_promotion_measured",
    scenario: "serving",
    plan: ["at 2 s: deploy a bad model", "at 6 s: deploy a bad model"],
  },
  {
    id: KEEPS_STALE_SCORE,
    component: "model registry",
    description:
      "After a drift of the data the stable version keeps its old score, which a better model may never beat.",
    invariant: "Current score",
    checker: "serving_score_is_current",
    scenario: "serving",
    parameters: {
      nodes: 3,
      learningRate: 0.1,
      warmUpTasks: 1,
      requestsPerSecond: 10,
    },
    plan: ["at 3 s: change the handwriting"],
  },
  {
    id: DRAIN_DOES_NOT_WAIT,
    component: "load balancer",
    description:
      "A terminating pod may stop as soon as it has left the endpoints, with requests still in flight.",
    invariant: "Drain before stop",
    checker: "serving_drains_before_stop",
    scenario: "serving",
    parameters: { with: "kubernetes", requestsPerSecond: 150 },
  },
  {
    id: FORGETS_UNANSWERED,
    component: "inference client",
    description:
      "A request that gets no response is never counted, so a hung load balancer shows no failures.",
    invariant: "Every request ends",
    checker: "serving_requests_end",
    scenario: "serving",
    plan: ["at 1.5 s: suspend n4:inference_balancer for 1 s", "at 2.4 s: kill n4:inference_balancer"],
    seed: 3,
  },
  {
    id: HIDES_LATE,
    component: "inference client",
    description: "Late answers are reported to the latency objective as good ones.",
    invariant: "Health follows outcomes",
    checker: "health_sees_bad_requests",
    scenario: "serving",
    parameters: {
      latencyObjectiveMs: 10,
      requestsPerSecond: 10,
      trialEveryTasks: 0,
    },
    // Health has to be green for 10 s, after the alerts of the random faults have cleared.
    plan: ["at 30 s: generate 10 inference requests per second"],
  },
  {
    id: CACHES_SETTINGS,
    component: "inference gateway",
    description: "The gateway reads its settings once, when it starts, so a new batch size has no effect.",
    invariant: "Live settings",
    checker: "serving_follows_settings",
    scenario: "serving",
    parameters: { requestsPerSecond: 200, maxBatchSize: 1 },
    plan: ["at 1 s: configure serving.batch_size = 8"],
  },
];
