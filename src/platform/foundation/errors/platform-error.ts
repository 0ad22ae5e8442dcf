/** Errors as plain data: a stable code, a message, and a retry strategy that tells the caller what to do next. */

import type { Context } from "../../../engine/kernel/index.ts";

export type RetryStrategy = "none" | "immediate" | "fixed" | "exponential";

const ERROR_TYPES = {
  invalid_path: { code: 1000, retry: "none" },
  unknown_setting: { code: 1001, retry: "none" },
  invalid_config_value: { code: 1002, retry: "none" },
  constraint_violation: { code: 1003, retry: "none" },
  range_error: { code: 1004, retry: "none" },
  unsafe_value: { code: 1005, retry: "none" },
  config_update_forbidden: { code: 1006, retry: "none" },
  config_unavailable: { code: 1007, retry: "exponential" },
  storage_failed: { code: 2001, retry: "fixed" },
  queue_full: { code: 2002, retry: "none" },
  service_not_found: { code: 5001, retry: "exponential" },
  service_unresponsive: { code: 5002, retry: "exponential" },
  // A supervisor restarts a crashed service at once, so there is no reason to wait.
  service_crashed: { code: 5003, retry: "immediate" },
} as const satisfies Readonly<Record<string, { code: number; retry: RetryStrategy }>>;

export type ErrorType = keyof typeof ERROR_TYPES;

export type PlatformError = {
  readonly type: ErrorType;
  readonly code: number;
  readonly retry: RetryStrategy;
  /** One sentence for the user that names the cause. */
  readonly message: string;
};

const BASE_DELAY_US = 1_000_000;
const MAX_DELAY_US = 30_000_000;

export function platformError(type: ErrorType, message: string): PlatformError {
  return { type, ...ERROR_TYPES[type], message };
}

/**
 * How long to wait before retry number `attempt` (from 0), or null if retrying cannot help. Up to a fifth of the delay
 * is taken off at random, so that clients that failed together do not retry together.
 */
export function retryDelayUs(
  ctx: Pick<Context, "drawBetween">,
  { retry }: PlatformError,
  attempt: number,
): number | null {
  if (retry === "none") return null;
  // Only the first retry is immediate: a service that crashes on every request must not be hammered.
  if (retry === "immediate" && attempt === 0) return 0;
  const doublings = retry === "exponential" ? Math.min(attempt, 5) : 0;
  const delayUs = Math.min(BASE_DELAY_US * (1 << doublings), MAX_DELAY_US);
  return delayUs - ctx.drawBetween("retry_jitter", 0, delayUs / 5);
}
