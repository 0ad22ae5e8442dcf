/** The errors that services answer with: a stable code, a severity, a message, and a retry strategy that tells the caller what to do next. */

import type { Context } from "#beam/kernel/index.ts";
import { ERROR_CODES, type ErrorName, type RetryStrategy, type Severity } from "./error-codes.ts";
import { type ErrorContext, reportError } from "./report.ts";

const ERROR_TYPES = {
  invalid_path: { code: 1000, retry: "none", reportedAs: "invalid_config_structure" },
  unknown_setting: { code: 1001, retry: "none", reportedAs: "config_not_found" },
  invalid_config_value: { code: 1002, retry: "none", reportedAs: "invalid_config_value" },
  constraint_violation: { code: 1003, retry: "none", reportedAs: "constraint_violation" },
  range_error: { code: 1004, retry: "none", reportedAs: "range_error" },
  unsafe_value: { code: 1005, retry: "none", reportedAs: "type_mismatch" },
  missing_value: { code: 1005, retry: "none", reportedAs: "missing_required_field" },
  config_update_forbidden: { code: 1006, retry: "none", reportedAs: "config_update_forbidden" },
  config_unavailable: { code: 1007, retry: "exponential", reportedAs: "service_unavailable" },
  storage_failed: { code: 2001, retry: "fixed", reportedAs: "serialization_failed" },
  queue_full: { code: 2002, retry: "none", reportedAs: "resource_exhausted" },
  service_not_found: { code: 5001, retry: "exponential", reportedAs: "service_unavailable" },
  service_unresponsive: { code: 5002, retry: "exponential", reportedAs: "service_unavailable" },
  // A supervisor restarts a crashed service at once, so there is no reason to wait.
  service_crashed: { code: 5003, retry: "immediate", reportedAs: "internal_error" },
} as const satisfies Readonly<Record<string, { code: number; retry: RetryStrategy; reportedAs: ErrorName }>>;

export type ErrorType = keyof typeof ERROR_TYPES;

export type PlatformError = {
  readonly type: ErrorType;
  readonly code: number;
  readonly severity: Severity;
  readonly retry: RetryStrategy;
  /** One sentence for the user that names the cause. */
  readonly message: string;
};

const BASE_DELAY_US = 1_000_000;
const MAX_DELAY_US = 30_000_000;

export function platformError(type: ErrorType, message: string): PlatformError {
  const { code, retry, reportedAs } = ERROR_TYPES[type];
  return { type, code, severity: ERROR_CODES[reportedAs][1], retry, message };
}

/** Reports it under its code in the taxonomy. */
export function reportFailure(
  ctx: Context,
  { type, code, message }: PlatformError,
  context: ErrorContext,
): void {
  reportError(ctx, ERROR_TYPES[type].reportedAs, message, { ...context, serviceCode: code });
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
