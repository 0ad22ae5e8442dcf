// @module-tag slow
/** How a list of features becomes one scenario. */

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { defineServer, defineSupervisor, namedServer, started } from "#beam/otp/index.ts";
import { resolveParameters, settled } from "#beam/world/scenario.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { asService, HEALTHY } from "#foundation/service/index.ts";
import { ADDED_ALERT_RULES, conditionRule, readStatus } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform, platformPreset } from "./platform.ts";

const feature = (id, more = {}) => ({ id, title: id, summary: "", ...more });
const initialOf = (scenario, name) => scenario.parameters.find((spec) => spec.name === name).initial;

function runOf(scenario, given = {}): Run {
  const parameters = resolveParameters(scenario, { nodes: 2, agentsPerNode: 1, ...given }).value;
  const run = new Run({ ...optionsFor("platform", 1), scenario, parameters });
  run.advance(300_000, Number.POSITIVE_INFINITY);
  return run;
}

test("the order of the list does not change the run, and a feature does", () => {
  const hashWith = (list) => {
    const run = new Run(optionsFor("platform", 1, { with: list, nodes: 3, agentsPerNode: 1 }));
    run.advance(1_500_000, Number.POSITIVE_INFINITY);
    return run.world.hash();
  };
  expect(hashWith("serving,federated")).toBe(hashWith("federated+serving+federated"));
  expect(hashWith("serving,federated")).not.toBe(hashWith("serving"));
});

test("features have their say by order, then by id, in hooks as in roles", () => {
  const NAMES = defineHook<string>("names");
  const seen = [];
  const naming = (id, order) =>
    feature(id, {
      order,
      hooks: () => [NAMES.add(id)],
      cluster: ({ valuesOf }) => ({
        role: {
          onStart(ctx, agent) {
            if (ctx.node === 0) seen.push([id, valuesOf(NAMES).join(""), NAMES.valuesIn(ctx).join("")]);
            return agent;
          },
        },
      }),
    });
  const run = runOf(platform.withFeatures([naming("b", 0), naming("a", 0), naming("c", -1)]).value, {
    nodes: 1,
  });
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  expect(seen).toEqual(["c", "a", "b"].map((id) => [id, "cab", "cab"]));
});

test("what an added feature needs wins over a preset, and the cluster is large enough for all", () => {
  const preset = platformPreset({ defaults: { nodes: 3, batchSize: 8, momentum: 0.1 } });
  const needs = [
    feature("a", { defaults: { nodes: 6, batchSize: 16 } }),
    feature("b", { defaults: { nodes: 4 } }),
  ];
  const scenario = preset.withFeatures(needs).value;
  expect(["nodes", "batchSize", "momentum"].map((name) => initialOf(scenario, name))).toEqual([6, 16, 0.1]);
});

test("extra nodes follow the platform's, and are no part of its summary", () => {
  const withNode = (id) =>
    feature(id, {
      cluster: () => ({ modules: [defineSupervisor(id, () => ["ok", [{}, []]])] }),
      extraNode: () => ["root", "start", [id, null]],
      summarize: (nodes) => ({ [id]: nodes.length }),
    });
  const plain = feature("plain", { summarize: (nodes) => ({ plain: nodes.length }) });
  const scenario = platformPreset({ features: [withNode("b"), withNode("a"), plain] });
  const { world } = runOf(scenario);
  expect([2, 3].map((node) => scenario.boot(node, world.parameters)[2][1][0])).toEqual(["a", "b"]);
  expect(scenario.summarize(world.nodes, world)).toMatchObject({ a: 4, b: 4, plain: 2 });
});

test("scripts are merged by time, and links by field", () => {
  const input = (atUs) => ({ atUs, action: { kind: "crash_node", target: "n1" } });
  const a = feature("a", {
    script: () => [input(3)],
    network: () => ({ linkBetween: () => ({ bytesPerSecond: 9 }) }),
  });
  const latencyUs = { kind: "constant", value: 9_000 };
  const b = feature("b", {
    script: () => [input(1)],
    network: () => ({ linkBetween: () => ({ latencyUs }) }),
  });
  const scenario = settled(platformPreset({ features: [a, b], script: [input(2)] }), 1, {});
  expect(scenario.script.map(({ atUs }) => atUs)).toEqual([1, 2, 3]);
  expect(scenario.linkBetween(0, 1)).toEqual({ bytesPerSecond: 9, latencyUs });
});

test("every feature checks the parameters, and limits only ever narrow", () => {
  const a = feature("a", { check: () => undefined, narrow: { nodes: { min: 3, max: 50 } } });
  const b = feature("b", { check: () => "b objects", narrow: { nodes: { min: 2 } } });
  const scenario = platformPreset({ features: [a, b] });
  expect(scenario.checkFiles({}, {})).toBe("b objects");
  expect(scenario.parameters.find(({ name }) => name === "nodes")).toMatchObject({ min: 3, max: 20 });
});

test.each([
  ["a and b cannot run together: both decide the weather", { exclusive: ["the weather"] }],
  [
    'the feature a and the feature b both have the parameter "size"',
    { parameters: [{ name: "size", initial: 1 }] },
  ],
  [
    'the platform and the feature a both have the parameter "nodes"',
    { parameters: [{ name: "nodes", initial: 1 }] },
  ],
])("a pair is refused: %s", (reason, shared) => {
  expect(platform.withFeatures([feature("b", shared), feature("a", shared)]).error).toContain(reason);
});

test("a run whose features were not loaded does not start without them", () => {
  expect(() => runOf(platform, { with: "serving" })).toThrow("did not load the feature serving");
});

test("a feature adds an alert rule, which fires on its service's conditions and degrades health", () => {
  const conditions = [{ rule: "out_of_stock", subject: "shop", value: 1 }];
  const shop = asService(defineServer("shop", { init: () => started(null) }), {
    health: () => ({ ...HEALTHY, conditions }),
  });
  const alerting = feature("shop", {
    hooks: () => [ADDED_ALERT_RULES.add(conditionRule("out_of_stock", "Out of stock"))],
    cluster: () => ({
      modules: [shop],
      children: () => [namedServer("shop")],
      services: [{ name: "shop", dependsOn: [] }],
    }),
  });
  const run = runOf(platformPreset({ features: [alerting] }), { nodes: 1 });
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  expect(readStatus(run.world)).toMatchObject({
    word: "Degraded",
    cause: "out of stock (shop)",
    score: 0.99,
  });
});
