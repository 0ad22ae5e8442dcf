/** Public API: the event store and telemetry. */

import { whyBadEventName } from "#analysis/narration/event-names.ts";
import { err, ok } from "#beam/base/index.ts";
import { cast } from "#beam/otp/index.ts";
import * as store from "#foundation/event-store/index.ts";
import { feedEvent } from "#foundation/telemetry/index.ts";
import { reportOutcomes, SERVICE_LEVEL_OBJECTIVES } from "#mabeam/platform/index.ts";
import { refuseUnknown } from "./arguments.ts";
import { DECLARED_EVENTS } from "./features/events.ts";
import { METRIC_EVENT, METRIC_NAMES } from "./features/metrics.ts";
import { noSuch, requireName, requirePlatform } from "./features/on-platform.ts";
import { EVENT_BUFFER } from "./features/runtime.ts";
import type { Context, Term } from "./processes.ts";
import type { PlatformResult } from "./services.ts";

type Fields = { readonly [field: string]: Term };

type StoredEvent = {
  readonly id: string;
  readonly type: string;
  /** The agent or service that emitted it. */
  readonly source: string;
  /** Shared by events that belong together; otherwise the event's own id. */
  readonly correlation: string;
  readonly atUs: number;
  readonly data: Term;
  /** Its place in this node's store, from 1. */
  readonly sequence: number;
};

interface EventQuery {
  readonly type?: string;
  readonly source?: string;
  readonly correlation?: string;
  readonly fromUs?: number;
  readonly beforeUs?: number;
  /** Default: "ascending", the oldest first. */
  readonly order?: "ascending" | "descending";
  /** Default: 100. */
  readonly limit?: number;
}

/**
 * Emits an event of an agent or service to the event store, telemetry, the dashboard and checkers, without waiting. While
 * the store is down, the node keeps the newest 256. Events with the same `data.correlation` belong together.
 *
 * @example
 * // In a process on the platform:
 * emitAgentEvent(ctx, "agent_01", "parameter_updated", { variable: "learning_rate", value: 0.01 });
 * yield* receiveWithin(1_000, () => false);
 * const stored = queryEvents(ctx, { type: "parameter_updated" });
 * stored.ok && stored.value[0]?.source; // => "agent_01"
 */
export function emitAgentEvent(ctx: Context, source: string, type: string, data: Fields = {}): void {
  requirePlatform(ctx, "emitAgentEvent");
  requireName("emitAgentEvent", "the name of the agent or service", source);
  const problem = whyBadEventName(type);
  if (problem !== undefined) throw new Error(`emitAgentEvent: ${problem}`);
  if (data === null || Object.getPrototypeOf(data) !== Object.prototype)
    throw new Error(`emitAgentEvent: the data of ${type} must be an object`);
  const correlation = data["correlation"] as string | undefined;
  if (correlation !== undefined) requireName("emitAgentEvent", "correlation", correlation);
  const event = store.createEvent(ctx, { type, source, data, ...(correlation && { correlation }) });
  if (store.problemWithEvent(event) === "too_large")
    throw new Error(
      `emitAgentEvent: the data of ${type} exceeds ${store.DATA_WEIGHT_MAX} values and characters`,
    );
  const fields = { source, ...data };
  ctx.emit(type, fields);
  if (DECLARED_EVENTS.valuesIn(ctx).includes(type)) feedEvent(ctx, type, fields);
  cast(ctx, EVENT_BUFFER, event);
}

/**
 * The events in this node's store that meet all conditions, without waiting. The platform's own events are there too.
 *
 * @example
 * // In a process on the platform:
 * const started = queryEvents(ctx, { type: "agent.started", limit: 1 });
 * started.ok && started.value.map((event) => event.source); // => ["agent_01"]
 */
export function queryEvents(ctx: Context, query: EventQuery = {}): PlatformResult<readonly StoredEvent[]> {
  requirePlatform(ctx, "queryEvents");
  refuseUnknown("queryEvents", query, [
    "type",
    "source",
    "correlation",
    "fromUs",
    "beforeUs",
    "order",
    "limit",
  ]);
  if (![undefined, "ascending", "descending"].includes(query.order))
    throw new Error(`queryEvents: order must be "ascending" or "descending"; got ${query.order}`);
  const page = store.queryEvents(ctx, query);
  return page.ok
    ? ok(page.value.events)
    : err({ type: "unavailable", message: `${ctx.nodeName} has no event store now` });
}

/**
 * Adds to a counter, sets a gauge or gives a histogram a value, without waiting. A feature declares the metric.
 *
 * @example
 * const feature = defineFeature({ id: "cache", metrics: { "cache.hits": { kind: "counter" } } });
 * // In a process on the platform:
 * recordMetric(ctx, "cache.hits"); // => undefined
 */
export function recordMetric(ctx: Context, metric: string, value = 1): void {
  requirePlatform(ctx, "recordMetric");
  const known = METRIC_NAMES.valuesIn(ctx);
  if (!known.includes(metric)) throw noSuch("recordMetric", "metric", metric, known);
  if (typeof value !== "number")
    throw new Error(`recordMetric: ${metric} takes a number; got ${typeof value}`);
  feedEvent(ctx, METRIC_EVENT + metric, { value });
}

/**
 * Counts one good or bad outcome towards a service-level objective, without waiting. A feature declares the objective.
 *
 * @example
 * const feature = defineFeature({ id: "cache", objectives: { cache_hits: { target: 0.9 } } });
 * // In a process on the platform:
 * recordOutcome(ctx, "cache_hits", true); // => undefined
 */
export function recordOutcome(ctx: Context, objective: string, isGood: boolean): void {
  requirePlatform(ctx, "recordOutcome");
  const known = SERVICE_LEVEL_OBJECTIVES.valuesIn(ctx).map(({ id }) => id);
  if (!known.includes(objective)) throw noSuch("recordOutcome", "objective", objective, known);
  if (typeof isGood !== "boolean")
    throw new Error(`recordOutcome: ${objective} takes true or false; got ${typeof isGood}`);
  reportOutcomes(ctx, objective, { good: Number(isGood), bad: Number(!isGood) });
}
