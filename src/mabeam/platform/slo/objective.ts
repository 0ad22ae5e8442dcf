/**
 * A service-level objective (SLO): the share of some events that has to be good.
 *
 * ```ts
 * hooks: () => [SERVICE_LEVEL_OBJECTIVES.add({ id: "cache_hits", title: "Cache hits", goal: "Reads hit the cache", target: 0.9 })];
 * reportOutcomes(ctx, "cache_hits", { good: 1, bad: 0 }); // in any process
 * ```
 */

import type { Context } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import type { Outcomes } from "./report.ts";

export interface ServiceLevelObjective {
  /** Also the id of its alert rule. */
  readonly id: string;
  /** Two or three words, such as "Request latency". */
  readonly title: string;
  /** What a good event is, such as "Requests are answered within 200 ms". */
  readonly goal: string;
  /** The share of good events that is promised, above 0 and below 1. The rest is the error budget. */
  readonly target: number;
  /** The alert fires when both windows use the error budget at least so many times as fast as allowed. */
  readonly burnRate?: number;
  readonly shortWindowUs?: number;
  readonly longWindowUs?: number;
  /** Fewer bad events in the long window never fire the alert. */
  readonly minBadEvents?: number;
  /** After so long without any report the objective counts as missed. Null if its events may be rare. */
  readonly maxSilenceUs?: number | null;
  /** Its events judge a model. It guards live changes, but a miss is no reason to change a live variable. */
  readonly judgesModel?: boolean;
}

/** The platform's own objectives, and those of its features. */
export const SERVICE_LEVEL_OBJECTIVES = defineHook<ServiceLevelObjective>("service_level_objectives");

/** For outcomes that a member node's tables show. Its monitor calls each twice a second, and gets them by objective. */
export const OUTCOME_SAMPLERS =
  defineHook<(ctx: Context) => { readonly [objective: string]: Outcomes }>("outcome_samplers");

export const OBJECTIVE_DEFAULTS = {
  burnRate: 2,
  shortWindowUs: 2_000_000,
  longWindowUs: 8_000_000,
  minBadEvents: 3,
  maxSilenceUs: 5_000_000,
  judgesModel: false,
} as const;

/** Those that a run evaluates. Takes a process's context, or a node. */
export function objectivesIn(where: Pick<Context, "code">): readonly Required<ServiceLevelObjective>[] {
  return SERVICE_LEVEL_OBJECTIVES.valuesIn(where).map((objective) => ({
    ...OBJECTIVE_DEFAULTS,
    ...objective,
  }));
}
