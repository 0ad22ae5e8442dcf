/** Rate limiters: sliding log, fixed window and token bucket. */

export type { Limit } from "./limiter.ts";
export { checkRate, RATE_LIMITS, rateLimiterChild, rateLimiterModule } from "./rate-limiter.ts";
