// @module-tag slow

import { describe, expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { type CanaryRules, judgeCanary, type Tally } from "./canary-analysis.ts";

const THRESHOLD: CanaryRules = { canaryTest: "threshold", canaryRequests: 60 };
const SEQUENTIAL: CanaryRules = { canaryTest: "sequential", canaryRequests: 60 };

function tally(scored: number, errorSum: number, late = 0): Tally {
  return { requests: scored, scored, errorSum, late };
}

describe("the threshold test", () => {
  const verdictOf = (canary: Tally) => judgeCanary({ stable: tally(100, 10), canary }, THRESHOLD);

  test("rolls back early only beyond the tolerance and 2.5 standard errors", () => {
    // 45% is 25 points over the tolerance, and 2.5 standard errors are 29; at 50% they are 30 and 29.
    expect(verdictOf(tally(20, 9))).toBeUndefined();
    expect(verdictOf(tally(20, 10))).toEqual({
      isPromoted: false,
      reason: "error 50% (canary) against 10% (stable)",
    });
    expect(verdictOf(tally(20, 2, 7))).toBeUndefined();
    expect(verdictOf(tally(20, 2, 8))?.reason).toMatch(/^late responses 40%/);
  });

  test("rounds no error up to 100% or down to 0%", () => {
    const { reason } = judgeCanary({ stable: tally(500, 1), canary: tally(500, 499) }, THRESHOLD);
    expect(reason).toBe("error 99% (canary) against 1% (stable)");
  });

  test("has no margin once it has its requests", () => {
    expect(verdictOf(tally(59, 13))).toBeUndefined();
    expect(verdictOf(tally(60, 13))?.isPromoted).toBe(false);
    expect(verdictOf(tally(60, 11))?.isPromoted).toBe(true);
  });
});

describe("the sequential test", () => {
  const DRAWS = 1_000;

  /** Canaries with independent errors, judged after every `batch` requests. */
  function simulate(
    errors: { stable: number; canary: number },
    share: number,
    batch: number,
    rules = SEQUENTIAL,
  ) {
    const prng = createPrng("canary", `${errors.stable} ${errors.canary} ${share} ${batch}`);
    let [promoted, scoredMax] = [0, 0];
    for (let draw = 0; draw < DRAWS; draw++) {
      const tallies = { stable: tally(0, 0), canary: tally(0, 0) };
      let verdict: ReturnType<typeof judgeCanary>;
      while (verdict === undefined) {
        for (let i = 0; i < batch; i++) {
          const track = prng.nextUnit() < share ? "canary" : "stable";
          const { scored, errorSum } = tallies[track];
          tallies[track] = tally(scored + 1, errorSum + Number(prng.nextUnit() < errors[track]));
        }
        verdict = judgeCanary(tallies, rules);
      }
      promoted += Number(verdict.isPromoted);
      scoredMax = Math.max(scoredMax, tallies.canary.scored);
    }
    return { promoted: promoted / DRAWS, scoredMax };
  }

  test.each([
    [0.05, 0.1, 0.25, 20],
    [0.05, 0.1, 0.5, 5],
    [0.05, 0.1, 0.1, 50],
    [0.05, 0.1, 0.25, 500],
    [0.01, 0.04, 0.25, 20],
    [0.1, 0.17, 0.25, 20],
    [0.2, 0.28, 0.25, 20],
    [0.5, 0.6, 0.25, 20],
  ])("tells an error of %d from %d with a share of %d in batches of %d", (stable, canary, share, batch) => {
    const worse = simulate({ stable, canary }, share, batch);
    const equal = simulate({ stable, canary: stable }, share, batch);
    expect(worse.promoted).toBeLessThanOrEqual(0.1);
    expect(equal.promoted).toBeGreaterThanOrEqual(0.95);
    expect(Math.max(worse.scoredMax, equal.scoredMax)).toBeLessThanOrEqual(1_000);
  });

  test("waits for the stable version's answers when the canary has most of the requests", () => {
    expect(simulate({ stable: 0.05, canary: 0.1 }, 0.9, 50).promoted).toBeLessThanOrEqual(0.1);
    expect(simulate({ stable: 0.05, canary: 0.05 }, 0.9, 50).promoted).toBeGreaterThanOrEqual(0.95);
  });

  test("promotes a model without errors, and catches what the threshold test lets through", () => {
    expect(simulate({ stable: 0, canary: 0 }, 0.25, 20).promoted).toBe(1);
    expect(simulate({ stable: 0.05, canary: 0.1 }, 0.25, 20, THRESHOLD).promoted).toBeGreaterThan(0.8);
  });

  test("promotes no canary that is late or has too few answers", () => {
    const verdictOf = (canary: Tally) => judgeCanary({ stable: tally(900, 450), canary }, SEQUENTIAL);
    expect([59, 60].map((scored) => verdictOf(tally(scored, 0))?.isPromoted)).toEqual([undefined, true]);
    expect(verdictOf(tally(100, 0, 12))).toBeUndefined();
    expect(verdictOf(tally(800, 0, 96))?.reason).toMatch(/^late responses 12%/);
    expect(verdictOf({ requests: 20, late: 20, scored: 0, errorSum: 0 })?.isPromoted).toBe(false);
  });
});
