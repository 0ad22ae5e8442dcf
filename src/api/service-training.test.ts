// When the built-in agents train beside a user's service, and what a team's callbacks share.

import { expect, test } from "vitest";
import { readAgents, readStatus, summarizePlatform } from "#mabeam/platform/index.ts";
import { defineFeature, defineServer, noreply, runScenario, started } from "../index.ts";
import { definePlatform, recordMetric } from "./platform.ts";
import { runPlatform } from "./testkit/platform.ts";

const shop = defineServer<null>("shop", {
  init(ctx) {
    ctx.sendAfter(100_000, ctx.self, "tick");
    return started(null);
  },
  handleInfo(ctx) {
    ctx.sendAfter(100_000, ctx.self, "tick");
    recordMetric(ctx, "shop.sent");
    recordMetric(ctx, "shop.ms", 10);
    return noreply(null);
  },
});

const SIZE = { name: "size", setting: "shop.size", objective: { metric: "shop.ms" } };

function platformWith(options = {}) {
  const feature = defineFeature({
    id: "shop",
    services: [shop],
    settings: { "shop.size": { initial: 1, min: 1, max: 9 } },
    variables: [SIZE],
    metrics: { "shop.sent": { kind: "counter" }, "shop.ms": { kind: "histogram" } },
    requests: { sent: "shop.sent", latency: "shop.ms", withinMs: 100 },
    ...options,
  });
  return definePlatform({ features: [feature] });
}

test("beside a service the agents neither train nor validate, and the cluster is healthy after a failover", async () => {
  const faults = ["at 2 s: crash n3", "at 6 s: restart n3"];
  const { run } = await runPlatform(platformWith({ needs: ["lock"] }), { until: "14s", faults });
  const { nodes } = run.world;
  expect(readAgents(nodes).map(({ status, tasks, accuracy }) => [status, tasks, accuracy])).toEqual(
    Array(3).fill(["running", 0, null]),
  );
  expect(summarizePlatform(nodes).objectives ?? []).toEqual([]);
  expect(readStatus(run.world).word).toBe("Healthy");
  const idle = run.checks.states().flatMap(({ id, isApplicable }) => (isApplicable ? [] : id));
  expect(idle).toEqual(expect.arrayContaining(["health_sees_stalled_training", "health_sees_lost_accuracy"]));
});

test("a stored plan that proposes a value for the training is still decided there", async () => {
  const faults = ["at 1 s: propose learning_rate = 0.1"];
  const { run } = await runPlatform(platformWith(), { until: "20s", faults, parameters: { tuning: "off" } });
  expect(summarizePlatform(run.world.nodes).proposals).toMatchObject([{ outcome: "accepted" }]);
  expect(readStatus(run.world).word).toBe("Healthy");
});

test.each([
  ["no roles", { requests: undefined }, {}],
  ["a built-in feature", {}, { with: "serving" }],
  ["a parameter of the model", {}, { learningRate: 0.1 }],
  ["such a parameter among its defaults", { defaults: { examplesPerTask: 16 } }, {}],
  ["callbacks in the agents", { agent: { state: 0 } }, {}],
  [
    "a constraint on the training",
    { variables: [{ ...SIZE, constraints: [{ metric: "agents.tasks", atLeast: 0.1 }] }] },
    {},
  ],
])("with %s they train", async (_what, options, parameters) => {
  const { run } = await runPlatform(platformWith(options), { until: "3s", parameters });
  expect(readAgents(run.world.nodes).every(({ tasks }) => (tasks ?? 0) > 0)).toBe(true);
});

test("an agent's list of peers is built once, not for each callback", async () => {
  const lists: (readonly string[])[] = [];
  const step = (_ctx: unknown, _state: unknown, { peers }: { peers: readonly string[] }) =>
    void lists.push(peers);
  const team = defineFeature({ id: "team", agents: { walker: { count: 4, state: 0, everyMs: 200, step } } });
  await runScenario(definePlatform({ features: [team] }), { until: "3s", parameters: { nodes: 2 } });
  expect(lists.length).toBeGreaterThan(20);
  expect([...new Set(lists)].map(({ length }) => length)).toEqual([3, 3, 3, 3]);
});
