/** Serving's service-level objectives. The clients feed two with what they saw, and the nodes one with the served model's score. */

import type { Context } from "#beam/kernel/index.ts";
import {
  attributeOutcomes,
  type Outcomes,
  reportOutcomes,
  type ServiceLevelObjective,
} from "#mabeam/platform/index.ts";
import { TOLERANCE } from "./canary-analysis.ts";
import { HIDES_LATE } from "./names.ts";
import { localRegistry } from "./registry-server.ts";
import { type ClientCounts, failedValidOf } from "./traffic.ts";

const ERRORS = "request_errors";
const LATENCY = "request_latency";
const ACCURACY = "served_accuracy";

export function servingObjectives(latencyObjectiveMs: number): readonly ServiceLevelObjective[] {
  return [
    { id: ERRORS, title: "Request errors", goal: "Valid requests get a prediction", target: 0.99 },
    {
      id: LATENCY,
      title: "Request latency",
      goal: `Predictions come within ${latencyObjectiveMs} ms`,
      target: 0.95,
    },
    {
      id: ACCURACY,
      title: "Served accuracy",
      goal: `The served model is within ${100 * TOLERANCE} points of its score at release`,
      target: 0.99,
      maxSilenceUs: null,
      judgesModel: true,
    },
  ];
}

/** Reports the requests that ended between two readings of one client. */
export function reportToObjectives(ctx: Context, before: ClientCounts, now: ClientCounts): void {
  const succeeded = now.latencyUs.count - before.latencyUs.count;
  const late = ctx.hasDefect(HIDES_LATE) ? 0 : now.late - before.late;
  reportOutcomes(ctx, ERRORS, { good: succeeded, bad: failedValidOf(now) - failedValidOf(before) });
  reportOutcomes(ctx, LATENCY, { good: succeeded - late, bad: late });
}

/** After a drift the agents recover sooner than their new model passes its canary, and clients get the old one meanwhile. */
export function sampleServedAccuracy(ctx: Context): { readonly [objective: string]: Outcomes } {
  const { score, releasedScore = score } = localRegistry(ctx)?.stable ?? {};
  if (score == null || releasedScore == null) return {};
  const isLost = releasedScore - score > TOLERANCE;
  return { [ACCURACY]: { good: Number(!isLost), bad: Number(isLost) } };
}

/** What came of the requests that one node served. */
export type Served = { readonly inTime: number; readonly late: number; readonly failed: number };

/** Tells a node how its own requests count towards the objectives, as the clients see them. */
export function attributeToNode(ctx: Context, node: number, { inTime, late, failed }: Served): void {
  attributeOutcomes(ctx, node, {
    [ERRORS]: { good: inTime + late, bad: failed },
    [LATENCY]: { good: inTime, bad: late },
  });
}
