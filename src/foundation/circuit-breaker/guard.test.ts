// Calls through a breaker inside a running node.

import { expect, test } from "vitest";
import { ok } from "#beam/base/index.ts";
import { call, startLink } from "#beam/otp/index.ts";
import { otpWorld } from "#testing/testkit/otp-world.ts";
import type { BreakerConfig } from "./breaker.ts";
import { circuitModule, throughBreaker } from "./guard.ts";

/** Five failures within a minute, a trial after half a minute. */
const BREAKER_DEFAULTS: BreakerConfig = {
  failuresMax: 5,
  windowUs: 60_000_000,
  openUs: 30_000_000,
  trials: 1,
};

test("a body that exits counts as a failure, and the exit reaches the caller", () => {
  const world = otpWorld([circuitModule]);
  world.perform((ctx) => startLink(ctx, "circuit_breakers", null) as never);
  world.perform(function* (ctx) {
    for (let i = 0; i < 3; i++) {
      try {
        const result = yield* throughBreaker(
          ctx,
          "service",
          { ...BREAKER_DEFAULTS, failuresMax: 2 },
          function* () {
            return ok(yield* call(ctx, "nobody", "hello", 100));
          },
        );
        ctx.emit("outcome", result.ok ? "ok" : result.error);
      } catch {
        ctx.emit("outcome", "exit");
      }
    }
    return null;
  });
  world.run(10_000);
  expect(world.told("outcome")).toEqual(["exit", "exit", "circuit_open"]);
});
