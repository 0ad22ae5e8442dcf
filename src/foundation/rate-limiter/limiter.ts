/**
 * The contract of a rate limiter: may one more call go ahead now? A policy is a function over plain data; who keeps the
 * data is not its business.
 *
 * Invariants of every policy
 * - A refused call is not counted, and is told how long to wait; after that time one call is allowed.
 * - Callers that stay below the limit are never refused.
 */

import { mistake } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";

/** At most `calls` calls per `windowUs`. */
export type Limit = { readonly calls: number; readonly windowUs: number };

export interface Decision<S extends Term> {
  readonly isAllowed: boolean;
  /** When the next call will be allowed if nobody else calls; 0 when this one is, Infinity under a limit of zero calls. */
  readonly retryInUs: number;
  readonly state: S;
}

export interface LimiterPolicy<S extends Term = Term> {
  readonly name: "sliding_log" | "fixed_window" | "token_bucket";
  /** Most calls that can pass within any span as long as the window, as a multiple of the limit. */
  readonly burst: 1 | 2;
  take(state: S | undefined, limit: Limit, nowUs: number): Decision<S>;
}

/** Throws for a limit that no policy can enforce. */
export function checkLimit(calls: number, windowUs: number): void {
  if (!Number.isInteger(calls) || calls < 0)
    mistake(`rate limit: calls must be an integer of 0 or more, got ${calls}`);
  if (!Number.isInteger(windowUs) || windowUs < 1)
    mistake(`rate limit: windowUs must be an integer of 1 or more, got ${windowUs}`);
}
