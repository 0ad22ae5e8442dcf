// The order of the guard's three steps, and the breaker's error rate.

import { expect, test } from "vitest";
import { err, ok } from "#beam/base/index.ts";
import { receiveWithin } from "#beam/kernel/index.ts";
import { defineSupervisor, supervisor } from "#beam/otp/index.ts";
import { otpWorld } from "#testing/testkit/otp-world.ts";
import { circuitChild, circuitModule } from "../circuit-breaker/index.ts";
import { poolChild, poolModule, withSlot } from "../pool/index.ts";
import { checkRate, rateLimiterChild, rateLimiterModule } from "../rate-limiter/index.ts";
import { afterRateCheck, type GuardConfig } from "./index.ts";

const BREAKER = { failuresMax: 1_000, windowUs: 1_000, openUs: 1_000, trials: 1 };

function open(changes: Partial<GuardConfig>) {
  const limit = { calls: 100, windowUs: 1_000_000 };
  const config: GuardConfig = {
    name: "x",
    limit,
    breaker: BREAKER,
    pool: "p",
    poolTimeoutUs: 10,
    ...changes,
  };
  const children = [rateLimiterChild(), circuitChild(), poolChild("p", { size: 1 })];
  const root = defineSupervisor("root", () => ["ok", [{}, children]]);
  const world = otpWorld([rateLimiterModule, circuitModule, poolModule, root]);
  world.perform((ctx) => supervisor.startLink(ctx, "root", null));
  const use = (outcome: string, us = 0) =>
    world.perform(function* (ctx) {
      function* body() {
        if (us > 0) yield* receiveWithin(us, () => false);
        return outcome === "ok" ? ok(outcome) : err(outcome);
      }
      const { isAllowed } = checkRate(ctx, config.name, config.limit);
      const result = yield* afterRateCheck(ctx, config, isAllowed, () =>
        withSlot(ctx, config.pool, config.poolTimeoutUs, body),
      );
      ctx.emit("done", result.ok ? result.value : result.error);
      return result.ok ? result.value : result.error;
    });
  return { world, use };
}

test("the limiter comes first, and its refusals do not open the breaker", () => {
  const { world, use } = open({
    limit: { calls: 1, windowUs: 100 },
    breaker: { ...BREAKER, failuresMax: 1 },
  });
  expect([use("ok"), use("ok")]).toEqual(["ok", "rate_limited"]);
  world.run(100);
  expect([use("bad"), use("ok")]).toEqual(["bad", "rate_limited"]);
  world.run(200);
  expect(use("ok")).toBe("circuit_open");
});

test("a full pool counts as a failure, and an open breaker refuses without waiting for a slot", () => {
  const { world, use } = open({ breaker: { ...BREAKER, failuresMax: 1 } });
  use("ok", 500);
  use("ok");
  world.run(20);
  use("ok");
  expect(world.told("done")).toEqual(["pool_timeout", "circuit_open"]);
});

test.each([
  ["too few calls", "bad bad bad", "ok"],
  ["a rate below the threshold", "ok ok ok bad ok ok bad", "ok"],
  ["a rate at the threshold", "ok bad ok bad", "circuit_open"],
])("with an error rate of 50%% over 4 calls, after %s", (_, calls, next) => {
  const { use } = open({ breaker: { ...BREAKER, errorRate: { percent: 50, callsMin: 4 } } });
  for (const outcome of calls.split(" ")) use(outcome);
  expect(use("ok")).toBe(next);
});

test("calls outside the window do not count towards the error rate", () => {
  const { world, use } = open({ breaker: { ...BREAKER, errorRate: { percent: 50, callsMin: 2 } } });
  for (let i = 0; i < 10; i++) use("ok");
  world.run(2_000);
  expect([use("ok"), use("bad"), use("ok")]).toEqual(["ok", "bad", "circuit_open"]);
});
