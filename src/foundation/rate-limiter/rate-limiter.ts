/**
 * A node's rate limits, one per key. Callers update the counts atomically in a public table, so no process is a bottleneck.
 * Without the table nothing is limited.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, namedServer, started } from "#beam/otp/index.ts";
import { checkLimit, type Limit, type LimiterPolicy } from "./limiter.ts";

/** Name of the module, of the process and of its table. */
export const RATE_LIMITS = "rate_limits";

export const rateLimiterModule = defineServer<null>(RATE_LIMITS, {
  init(ctx) {
    ctx.tableNew(RATE_LIMITS, { access: "public" });
    return started(null);
  },
});

export function rateLimiterChild(): ChildSpec {
  return namedServer(RATE_LIMITS);
}

export type RateCheck =
  { readonly isAllowed: true } | { readonly isAllowed: false; readonly retryInUs: number };

/** Counts one call under `key` if the limit allows it. */
export function checkRate(
  ctx: Context,
  key: string,
  limit: Limit,
  policy: keyof typeof LIMITER_POLICIES = "tokenBucket",
): RateCheck {
  if (!ctx.tableExists(RATE_LIMITS)) return { isAllowed: true };
  const row = `${policy}/${key}`;
  const { take } = LIMITER_POLICIES[policy] as LimiterPolicy<never>;
  const { isAllowed, retryInUs, state } = take(ctx.tableGet(RATE_LIMITS, row) as never, limit, ctx.now());
  ctx.tablePut(RATE_LIMITS, row, state as Term);
  return isAllowed ? { isAllowed } : { isAllowed, retryInUs };
}

// Three rate-limiting algorithms. The sliding log is exact and is the reference. The fixed window is cheapest, but lets twice the
// limit through across a boundary. The token bucket allows a burst, then a steady rate.

/** The wait under a limit of zero calls. */
const NEVER_US = Number.POSITIVE_INFINITY;

/** When the calls of the last window were. */
type Log = readonly number[];

const slidingLog: LimiterPolicy<Log> = {
  name: "sliding_log",
  burst: 1,
  take(state, { calls, windowUs }, nowUs) {
    checkLimit(calls, windowUs);
    const recent = (state ?? []).filter((atUs) => atUs > nowUs - windowUs);
    if (recent.length < calls) return { isAllowed: true, retryInUs: 0, state: [...recent, nowUs] };
    const oldest = recent[recent.length - calls] ?? NEVER_US;
    return { isAllowed: false, retryInUs: oldest + windowUs - nowUs, state: recent };
  },
};

type Window = readonly [number: number, used: number];

const fixedWindow: LimiterPolicy<Window> = {
  name: "fixed_window",
  burst: 2,
  take(state, { calls, windowUs }, nowUs) {
    checkLimit(calls, windowUs);
    const number = Math.floor(nowUs / windowUs);
    const used = state?.[0] === number ? state[1] : 0;
    if (used < calls) return { isAllowed: true, retryInUs: 0, state: [number, used + 1] };
    const retryInUs = calls === 0 ? NEVER_US : (number + 1) * windowUs - nowUs;
    return { isAllowed: false, retryInUs, state: [number, used] };
  },
};

/** Whole tokens and a part of the next, in units of 1 / `windowUs` token: each µs adds `calls` units, so nothing is rounded. */
type Bucket = readonly [tokens: number, part: number, atUs: number];

const tokenBucket: LimiterPolicy<Bucket> = {
  name: "token_bucket",
  burst: 2,
  take(state, { calls, windowUs }, nowUs) {
    checkLimit(calls, windowUs);
    const [before, partBefore, atUs] = state ?? [calls, 0, nowUs];
    const units = partBefore + (nowUs - atUs) * calls;
    const tokens = Math.min(calls, before + Math.floor(units / windowUs));
    const part = tokens === calls ? 0 : units % windowUs;
    if (tokens > 0) return { isAllowed: true, retryInUs: 0, state: [tokens - 1, part, nowUs] };
    const retryInUs = calls === 0 ? NEVER_US : Math.ceil((windowUs - part) / calls);
    return { isAllowed: false, retryInUs, state: [0, part, nowUs] };
  },
};

export const LIMITER_POLICIES = { slidingLog, fixedWindow, tokenBucket } as const;
