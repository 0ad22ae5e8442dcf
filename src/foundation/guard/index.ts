/** A guard for calls to an outside service: rate limiter, circuit breaker and pool. */

export type { GuardConfig } from "./guard.ts";
export { afterRateCheck } from "./guard.ts";
