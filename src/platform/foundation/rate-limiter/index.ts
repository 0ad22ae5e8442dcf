/** Door of the rate limiter. */

export type { Limit } from "./limiter.ts";
export type { RateCheck } from "./rate-limiter.ts";
export { checkRate, rateLimiterChild, rateLimiterModule } from "./rate-limiter.ts";
