/** Serving's service-level objectives, which the clients feed with what they saw. */

import type { Context } from "../../../engine/kernel/index.ts";
import { reportOutcomes, type ServiceLevelObjective } from "../../../platform/cluster/index.ts";
import { HIDES_LATE } from "./names.ts";
import { type ClientCounts, failedValidOf } from "./traffic.ts";

const ERRORS = "request_errors";
const LATENCY = "request_latency";

export function servingObjectives(latencyObjectiveMs: number): readonly ServiceLevelObjective[] {
  return [
    { id: ERRORS, title: "Request errors", goal: "Valid requests get a prediction", target: 0.99 },
    {
      id: LATENCY,
      title: "Request latency",
      goal: `Predictions come within ${latencyObjectiveMs} ms`,
      target: 0.95,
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
