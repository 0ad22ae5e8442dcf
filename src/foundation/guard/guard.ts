/** One guard for calls to an outside service: a rate limiter, then a circuit breaker, then a pool. */

import { err, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Term } from "#beam/kernel/index.ts";
import { type BreakerConfig, throughBreaker } from "../circuit-breaker/index.ts";
import type { Limit } from "../rate-limiter/index.ts";

export type GuardConfig = {
  /** The key of the rate limit, and the name of the breaker. */
  readonly name: string;
  readonly limit: Limit;
  readonly breaker: BreakerConfig;
  /** The local name of the pool. */
  readonly pool: string;
  readonly poolTimeoutUs: number;
};

type Guarded<T> = Blocking<Result<T, Term>>;

/** The caller has asked the limiter, and `pooled` takes the pool's slot. The guard's own errors are `rate_limited` and `circuit_open`. */
export function* afterRateCheck<T>(
  ctx: Context,
  { name, breaker }: GuardConfig,
  isAllowed: boolean,
  pooled: () => Guarded<T>,
): Guarded<T> {
  // A refusal by the limiter says nothing about the service, so the breaker does not count it.
  return isAllowed ? yield* throughBreaker(ctx, name, breaker, pooled) : err("rate_limited");
}
