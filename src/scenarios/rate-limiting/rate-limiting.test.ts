import { expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { createRateLimitsView } from "./view/rate-limits-view.ts";

const AT_REST = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

function after(untilUs, options = {}) {
  const run = openRun("rate-limiting", 1, options);
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  return { run, rows: createRateLimitsView().render(run, AT_REST, {}).rows };
}

test("across a window boundary the fixed window allows twice the limit, the sliding log exactly the limit", () => {
  const { run, rows } = after(6_000_000);
  // The bucket starts with 10 tokens and gains 3 whole ones during the 390 ms of a burst.
  expect(rows.map(({ peak }) => peak)).toEqual([20, 10, 13]);
  expect(rows.map(({ allowed, refused }) => allowed + refused)).toEqual([120, 120, 120]);
  expect(run.checks.firstViolation).toBeUndefined();
});

test("bursts below the limit are never refused", () => {
  const action = { kind: "set_burst_size", target: "n2:gateway", requests: 5 };
  expect(after(6_000_000, { inputs: [{ atUs: 100_000, action }] }).rows[1]).toMatchObject({
    allowed: 15,
    refused: 0,
  });
});

test("the checker finds the seeded bug", () => {
  const { run } = after(2_000_000, { defects: ["rate_limit_key_per_request"] });
  expect(run.checks.firstViolation?.checker).toBe("rate_limit_burst_bounded");
});
