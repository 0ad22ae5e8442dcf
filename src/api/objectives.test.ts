// A user's service-level objectives.

import { expect, test } from "vitest";
import { summarizePlatform } from "#mabeam/platform/index.ts";
import { defineFeature, defineServer, noreply, started } from "../index.ts";
import { definePlatform, recordOutcome } from "./platform.ts";
import { runTuning } from "./testkit/tuning.ts";

/** On n3 only, which is no evaluator: bad from 4 to 7 s, and silent from 11 to 15 s. */
const shop = defineServer<null>("shop", {
  init(ctx) {
    if (ctx.nodeName === "n3") ctx.sendAfter(100_000, ctx.self, "order");
    return started(null);
  },
  handleInfo(ctx) {
    ctx.sendAfter(100_000, ctx.self, "order");
    const nowS = ctx.now() / 1e6;
    if (nowS < 11 || nowS > 15) recordOutcome(ctx, "orders", nowS < 4 || nowS > 7);
    return noreply(null);
  },
});

test("an objective alerts while its outcomes are bad or missing, and clears after each", async () => {
  const objectives = {
    orders: { target: 0.95, maxSilenceMs: 2_000 },
    refunds: { target: 0.5, maxSilenceMs: null },
  };
  const scenario = definePlatform({
    features: [defineFeature({ id: "shop", services: [shop], objectives })],
  });
  const parameters = { nodes: 3, agentsPerNode: 1, taskEveryMs: 5_000, trialEveryTasks: 0 };
  const { world } = (await runTuning(scenario, { until: "18s", parameters })).run;
  const summary = summarizePlatform(world.nodes, world);
  const between = (fromS, toS) => expect.toSatisfy((us) => us > fromS * 1e6 && us < toS * 1e6);
  expect(summary).toMatchObject({
    health: 1,
    objectives: [
      { id: "training_progress" },
      { id: "accuracy" },
      { id: "orders", status: "met" },
      { good: 0 },
    ],
    alerts: [
      { rule: "orders", firedAtUs: between(4, 7), resolvedAtUs: between(8, 11) },
      { rule: "objective_no_data", firedAtUs: between(13, 16), resolvedAtUs: between(15, 18) },
    ],
  });
});

test.each([
  [[], "objectives must be an object"],
  [{ "Cache hits": { target: 0.9 } }, "lower-case letters"],
  [{ accuracy: { target: 0.9 } }, 'the platform has an objective or alert named "accuracy"'],
  [{ hits: 0.9 }, "objectives: hits"],
  [{ hits: { target: 99 } }, "target must be a share above 0 and below 1, such as 0.99; got 99"],
  [{ hits: {} }, "target must be"],
  [{ hits: { target: 0.9, window: 1 } }, "window"],
  [{ hits: { target: 0.9, burnRate: 14 } }, "burnRate must be a number from 1 to 10"],
  [{ hits: { target: 0.9, shortWindowMs: 5 } }, "shortWindowMs must be a number from 1000"],
  [{ hits: { target: 0.9, shortWindowMs: 9_000 } }, "must be less than longWindowMs (8000)"],
  [{ hits: { target: 0.9, minBadEvents: 0 } }, "minBadEvents must be a whole number from 1"],
])("%j is refused", (objectives, message) => {
  expect(() => defineFeature({ id: "cache", objectives })).toThrow(message);
});

test("two features cannot share an objective's name", () => {
  const features = ["a", "b"].map((id) => defineFeature({ id, objectives: { hits: { target: 0.9 } } }));
  expect(() => definePlatform({ features })).toThrow('both have the objective "hits"');
});
