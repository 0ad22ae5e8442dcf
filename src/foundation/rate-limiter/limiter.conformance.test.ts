// The contract that every rate-limiting policy must meet, and the one property in which they differ.

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Term } from "#beam/kernel/index.ts";
import type { Limit, LimiterPolicy } from "./limiter.ts";
import { LIMITER_POLICIES } from "./rate-limiter.ts";

const LIMIT: Limit = { calls: 5, windowUs: 1_000 };

/** Makes calls with these pauses between them, and returns the times of those that were allowed. */
function allowed({ take }: LimiterPolicy, pausesUs: readonly number[], limit = LIMIT): readonly number[] {
  let state: Term;
  let nowUs = 0;
  const passed: number[] = [];
  for (const pauseUs of pausesUs) {
    nowUs += pauseUs;
    const decision = take(state, limit, nowUs);
    state = decision.state;
    if (decision.isAllowed) passed.push(nowUs);
    else {
      expect(decision.retryInUs).toBeGreaterThan(0);
      expect(take(state, limit, nowUs + decision.retryInUs).isAllowed).toBe(true);
    }
  }
  return passed;
}

const most = (passed: readonly number[]): number =>
  passed.reduce((max, from) => {
    const within = passed.filter((atUs) => atUs >= from && atUs < from + LIMIT.windowUs);
    return Math.max(max, within.length);
  }, 0);

describe.each(Object.values(LIMITER_POLICIES) as unknown as readonly LimiterPolicy[])("$name", (policy) => {
  const pauses = fc.array(fc.integer({ min: 0, max: 400 }), { maxLength: 80 });

  test("keeps to its limit in any span, says when to come again, and does not count who was refused", async () => {
    await fc.assert(
      fc.property(pauses, (pausesUs) => {
        expect(most(allowed(policy, pausesUs))).toBeLessThanOrEqual(policy.burst * LIMIT.calls);
      }),
    );
  });

  test.each([
    [3, 1_000_000],
    [7, 60_000_000],
    [25, 10],
  ])("allows a burst of exactly %i calls in a window of %i µs", (calls, windowUs) => {
    expect(allowed(policy, new Array<number>(calls + 2).fill(0), { calls, windowUs })).toHaveLength(calls);
  });

  test("a limit of zero calls refuses for ever", () => {
    const decision = policy.take(undefined, { calls: 0, windowUs: 1_000_000 }, 0);
    expect(decision).toMatchObject({ isAllowed: false, retryInUs: Number.POSITIVE_INFINITY });
  });

  test.each([
    [-1, 10, "calls"],
    [2.5, 10, "calls"],
    [Number.NaN, 10, "calls"],
    [1, 0, "windowUs"],
  ])("rejects a limit of %d calls in %d µs", (calls, windowUs, field) => {
    expect(() => policy.take(undefined, { calls, windowUs }, 0)).toThrow(`${field} must be an integer`);
  });

  test("never refuses who stays below the limit", () => {
    const steady = Array.from({ length: 50 }, () => LIMIT.windowUs / LIMIT.calls);
    expect(allowed(policy, steady)).toHaveLength(50);
  });
});

test("across the boundary of two fixed windows twice the limit passes at once", () => {
  const late = [990, ...new Array<number>(9).fill(0)];
  const early = [10, ...new Array<number>(9).fill(0)];
  expect(most(allowed(LIMITER_POLICIES.fixedWindow as never, [...late, ...early]))).toBe(10);
  expect(most(allowed(LIMITER_POLICIES.slidingLog as never, [...late, ...early]))).toBe(5);
  expect(most(allowed(LIMITER_POLICIES.tokenBucket as never, [...late, ...early]))).toBe(5);
});

test("the token bucket refills at exactly its rate when the calls do not divide the window", () => {
  const everyMicrosecond = [0, ...new Array<number>(1_000).fill(1)];
  const passed = allowed(LIMITER_POLICIES.tokenBucket as never, everyMicrosecond, { calls: 3, windowUs: 10 });
  expect(passed).toHaveLength(3 + 300);
});
