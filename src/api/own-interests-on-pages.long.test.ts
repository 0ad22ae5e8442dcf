// @vitest-environment happy-dom
// A user's feature with three interests and gauges, on Decisions and Telemetry.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findResponse } from "#analysis/incident/incident.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import { topicOf } from "#dashboard/pages/decisions/ui/proposals/proposals-page.tsx";
import { createProposalsView } from "#dashboard/pages/decisions/view/proposals/proposals-view.ts";
import { createTelemetryExtension } from "#dashboard/pages/telemetry/view/board.ts";
import { runComparisonJob } from "#scenarios/protocols/compare.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";
import { defineFeature, defineServer, noreply, started } from "../index.ts";
import { openScenario, settingsOf } from "./options.ts";
import { definePlatform, recordMetric } from "./platform.ts";
import { scenarioOfElixir } from "./user-code/elixir/load-elixir.ts";

const server = defineServer("shop", {
  init(ctx) {
    ctx.sendAfter(50_000, ctx.self, "order");
    return started(8);
  },
  handleInfo(ctx, _order, size) {
    ctx.sendAfter(50_000, ctx.self, "order");
    for (const [name, value] of Object.entries({ wait: size, memory: 2 * size, cost: 80 / size, fill: 0.5 }))
      recordMetric(ctx, `shop.${name}`, value);
    return noreply(size);
  },
});

const shop = definePlatform({
  features: [
    defineFeature({
      id: "shop",
      services: [
        { server, dependsOn: ["config_server"], onConfig: (_ctx, settings) => settings["shop.size"] },
      ],
      settings: { "shop.size": { title: "Size", initial: 8, min: 1, max: 20, isWhole: true } },
      metrics: {
        "shop.wait": { kind: "histogram", title: "Wait" },
        "shop.memory": { kind: "gauge", title: "Memory" },
        "shop.cost": { kind: "histogram", title: "Cost" },
        "shop.fill": { kind: "gauge", unit: "share" },
      },
      variables: [{ name: "size", setting: "shop.size" }],
      interests: {
        fast: { title: "Fast", metric: "shop.wait" },
        small: { title: "Small", metric: "shop.memory" },
        cheap: { title: "Cheap", metric: "shop.cost", limit: 30 },
      },
    }),
  ],
});

const parameters = { nodes: 3, agentsPerNode: 1, tuning: "off", taskEveryMs: 2_000 };

async function settingsWith(size: number) {
  return settingsOf(await openScenario(shop, parameters), {
    parameters,
    faults: [`at 3 s: propose size = ${size}`],
  });
}

test("of three interests, Decisions lists all and plots the first against the one that vetoed", async () => {
  const run = new Run(await settingsWith(2));
  run.advance(20_000_000, Number.POSITIVE_INFINITY);
  const render = (params) => createProposalsView().render(run, { playing: false }, params);
  const assigns = render({ proposal: render({}).data.shown.id });
  const texts = (params) =>
    textsOf(topicOf({ assigns, run: {}, params, playing: false, drawTimeUs: () => 0 }));
  const axes = (params) => texts(params).flatMap((text) => /^\w+(?= \(lower is better\))/.exec(text) ?? []);
  expect(texts({})).toEqual(
    expect.arrayContaining([
      "Fast",
      "Small",
      "Cheap",
      "in force: 8",
      "proposed: 2",
      expect.stringMatching(/^Veto\. Cost rises/),
    ]),
  );
  expect(axes({})).toEqual(["wait", "cost"]);
  expect(axes({ x: "small" })).toEqual(["wait", "memory"]);

  // No tried value reaches the new limit, and the page says so.
  run.world.schedule({
    atUs: run.world.nowUs + 1,
    action: { kind: "set_limit", target: "network", interest: "cheap", limit: 5 },
  });
  run.advance(26_000_000, Number.POSITIVE_INFINITY);
  const blocked = topicOf({ assigns: render({}), run: {}, params: {}, playing: false, drawTimeUs: () => 0 });
  expect(blocked.outcome.text).toContain("Cost is now 10, above its limit of 5.");
  expect(blocked.outcome.text).toContain("No tried value keeps every limit");
});

test("the comparison shows where each protocol ends, and what that gives each interest", async () => {
  const { scenario, seed, inputs, resources } = await settingsWith(4);
  const job = { scenario: scenario.id, seed, parameters, defects: [], inputs, seconds: 25 };
  const host = { scenario, resources };
  expect(
    ["majority", "negotiation"].map((protocol) => runComparisonJob({ ...job, protocol }, host)),
  ).toMatchObject([
    { values: { size: 4 }, levels: { fast: 4, small: 8, cheap: 20 }, missedS: 0, violation: null },
    { values: { size: 8 }, levels: { fast: 8, small: 16, cheap: 10 }, missedS: 0, violation: null },
  ]);
});

test("Telemetry adds a gauge up over the nodes, unless it is a share", async () => {
  const run = new Run({ ...(await settingsWith(4)), isLean: false });
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  const { rows } = createTelemetryExtension()(run, {}, { telemetry: [] }).board;
  const newest = (id: string) =>
    rows.find((row) => row.id === id).lines.map(({ name, values }) => [name, values.at(-1)]);
  expect(["shop.memory", "shop.fill"].flatMap(newest)).toEqual([
    ["total", 48],
    ["mean", 50],
  ]);
});

test("an Elixir application's metric is a row of Telemetry, in total and by node", async () => {
  const text = readFileSync("examples/tuned-cache.ex", "utf8");
  const scenario = await scenarioOfElixir({ fileName: "tuned-cache.ex", text });
  const run = new Run({ ...settingsOf(scenario, { parameters }), isLean: false });
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  const linesWith = (params) =>
    createTelemetryExtension()(run, params, { telemetry: [] }).board.rows.find(
      ({ id }) => id === "cache.reads",
    ).lines;
  const reads = run.samples[2].metrics["cache.reads"] - run.samples[1].metrics["cache.reads"];
  expect(reads).toBeGreaterThan(100);
  expect(linesWith({})[0].values.at(-1)).toBe(reads);
  const byNode = linesWith({ split: "cache.reads" });
  expect(byNode.map(({ name }) => name)).toEqual(["n1", "n2", "n3"]);
  expect(byNode.reduce((sum, { values }) => sum + values.at(-1), 0)).toBe(reads);
});

test("a user's metric keeps its unit, even if it is named accuracy", async () => {
  const variable = {
    name: "depth",
    type: "integer",
    min: 1,
    max: 9,
    initial: 1,
    metric: "accuracy",
    direction: "maximize",
    measure: (depth) => 84 + depth,
  };
  const platform = definePlatform({
    features: [defineFeature({ id: "tree", variables: [variable] })],
  });
  const run = new Run({
    ...(await settingsOf(await openScenario(platform, parameters), {
      parameters,
      faults: ["at 1 s: propose depth = 6"],
    })),
    isSampled: true,
  });
  run.advance(3_000_000, Number.POSITIVE_INFINITY);
  expect(findResponse(readIncident(run), "decision").effects).toEqual([
    { name: "accuracy", before: 85, after: 90, isGain: true },
  ]);
});
