// @module-tag slow
// The roles of a feature's metrics: what is refused, and how requests are counted.

import { expect, test } from "vitest";
import { readNewestSecond } from "#analysis/cluster/traffic.ts";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { formatLatency } from "#analysis/figures/numbers.ts";
import { findPeriods, notableSinceUs } from "#analysis/incident/harm.ts";
import { explainHarm } from "#analysis/incident/measured-causes.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { resultCard } from "#analysis/incident/result-card.ts";
import { actionText } from "#analysis/narration/action-descriptions.ts";
import { variableWords, withTitles } from "#analysis/narration/variable-wording.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { Run } from "#analysis/run/run.ts";
import { incidentLines } from "#cli/summary-brief.ts";
import { readClientFigures, readOutcomeTotals, readStatus } from "#mabeam/platform/index.ts";
import { inputFacts } from "#worker/input-facts.ts";
import { createView, loadView } from "#worker/views/index.ts";
import { defineFeature, defineServer, noreply, runScenario, started } from "../index.ts";
import { settingsOf } from "./options.ts";
import { definePlatform, recordMetric, recordOutcome } from "./platform.ts";

// In the middle of each second, three requests are answered in time, two late, and one fails.
const shopServer = (hasObjective) =>
  defineServer("shop", {
    init(ctx) {
      ctx.sendAfter(500_000, ctx.self, "tick");
      return started(null);
    },
    handleInfo(ctx) {
      ctx.sendAfter(1_000_000, ctx.self, "tick");
      for (const ms of [10, 10, 100, 200, 200, null]) {
        const isGood = ms !== null && ms <= 100;
        recordMetric(ctx, "shop.sent");
        recordMetric(ctx, ms === null ? "shop.failed" : "shop.ms", ms ?? 1);
        recordMetric(ctx, "shop.all_s", (ms ?? 900) / 1_000);
        recordMetric(ctx, "shop.bad", Number(!isGood));
        if (hasObjective) recordOutcome(ctx, "in_time", isGood);
      }
      return noreply(null);
    },
  });

const server = shopServer(true);

const ROLES = { sent: "shop.sent", latency: "shop.ms", failed: "shop.failed", withinMs: 100 };

const featureWith = (roles, options = {}) =>
  defineFeature({
    id: "shop",
    defaults: { nodes: 1, agentsPerNode: 1, examplesPerTask: 16, trialEveryTasks: 0 },
    services: [server],
    settings: { "shop.open": true, "shop.size": { initial: 1, min: 1, max: 9 } },
    variables: [{ name: "size", setting: "shop.size", objective: { metric: "shop.ms" } }],
    metrics: {
      "shop.sent": { kind: "counter" },
      "shop.failed": { kind: "counter" },
      "shop.bad": { kind: "counter" },
      "shop.ms": { kind: "histogram", title: "Wait" },
      "shop.all_s": { kind: "histogram", unit: "s" },
      "shop.bytes": { kind: "histogram", unit: "B" },
    },
    objectives: { in_time: { target: 0.9 } },
    ...(roles && { requests: { ...ROLES, ...roles } }),
    ...options,
  });

const platformWith = (roles) => definePlatform({ features: [featureWith(roles)] });

function worldAfter(scenario, faults = []) {
  const run = new Run(settingsOf(scenario, { faults }));
  run.advance(3_000_000, Number.POSITIVE_INFINITY);
  return run.world;
}

test.each([
  [{ sent: undefined }, "requests needs sent, the name of a counter"],
  [{ sent: "shop.snt" }, 'no metric "shop.snt"; did you mean shop.sent?'],
  [{ latency: "shop.bad" }, "latency must be a histogram, but shop.bad is a counter"],
  [{ latency: "shop.bytes" }, 'must be ms, s, us or ns; got "B"'],
  [{ failed: "shop.sent" }, "cannot be both sent and failed"],
  [{ failed: undefined, failedIncludesLate: true }, "failedIncludesLate needs failed"],
  [{ withinMs: "5" }, "needs withinMs, a number above 0"],
  [{ queue: "shop.queue" }, "did you mean waiting?"],
  [{ errors: "shop.failed" }, "did you mean failed?"],
  [{ duration: "shop.ms" }, "did you mean latency?"],
  [{ traffic: "shop.rate" }, 'no setting "shop.rate"'],
  [{ traffic: "shop.open" }, "shop.open must be a number"],
  [{ traffic: "shop.size" }, "belongs to the variable size"],
])("%j is refused", (roles, message) => {
  expect(() => featureWith(roles)).toThrow(message);
});

test.each([
  {},
  { failed: "shop.bad", failedIncludesLate: true },
  { latency: "shop.all_s", latencyIncludesFailed: true },
])("with %j, each request counts once", (roles) => {
  const world = worldAfter(platformWith(roles));
  expect(readNewestSecond(world)).toMatchObject({
    sent: 6,
    succeeded: 5,
    late: 2,
    failed: 1,
    capacity: null,
  });
  expect(world.scenario.warnings(world.nodes)).toEqual([]);
});

test.each(["crash", "pause"])("clients that %s with their node are said to have counted nothing", (verb) => {
  const run = new Run({
    ...settingsOf(platformWith({}), { faults: `at 2 s: ${verb} n1 for 3 s` }),
    isLean: false,
  });
  run.advance(4_000_000, Number.POSITIVE_INFINITY);
  expect(readStatus(run.world)).toMatchObject({
    word: "Down",
    cause: expect.stringContaining("not counted"),
  });
  expect(resultCard(readIncident(run))).toMatchObject({
    tone: "problem",
    title: "Nothing has been served for 2.0 s.",
  });
  run.advance(9_000_000, Number.POSITIVE_INFINITY);
  const told = incidentLines(run).join("\n");
  expect(told).toContain(
    "Nothing was served for 3.0 s. Your clients were down too, so failures were not counted.",
  );
  expect(told).not.toContain("No request failed");
});

test("metrics that overlap without saying so get a warning", () => {
  const { scenario, nodes } = worldAfter(platformWith({ failed: "shop.bad" }));
  expect(scenario.warnings(nodes)).toEqual([expect.stringContaining("failedIncludesLate if shop.bad")]);
});

test("values that a drag has replaced are not listed as refused, but an invalid one is", () => {
  const run = new Run(settingsOf(platformWith({}), {}));
  for (const [at, value] of [2, 3, 4, 5, 6, 7, 99].entries()) {
    const action = { kind: "set_config", target: "network", path: "shop.size", value };
    run.world.schedule({ atUs: value === 99 ? 2_500_000 : 2_000_001 + at, action });
  }
  run.advance(3_000_000, Number.POSITIVE_INFINITY);
  expect(outcomesOf(run).filter(({ status }) => status === "refused").length).toBeGreaterThan(1);
  expect(inputFacts(run).refused.map(({ index }) => index)).toEqual([6]);
});

test("a latency below a millisecond is not rounded to one", () => {
  expect(new Set([0.2, 0.5, 0.7, 1].map(formatLatency)).size).toBe(4);
});

test("a service without variables shows no search of the agents' own model", async () => {
  await loadView("tuning");
  const searchWith = (roles) => {
    const run = runUntil(3, roles, { variables: [] });
    return createView("tuning").render(run, { playing: false }, {}).data;
  };
  expect(searchWith(undefined).variable.name).toBe("learning_rate");
  expect(searchWith({})).toBeNull();
});

function runUntil(untilS, roles, options = {}) {
  const scenario = definePlatform({ features: [featureWith(roles, options)] });
  const run = new Run({ ...settingsOf(scenario, {}), isLean: false });
  run.advance(untilS * 1_000_000, Number.POSITIVE_INFINITY);
  return run;
}

test("answers that are mostly late are told at once, although nothing fails", () => {
  expect(readIncident(runUntil(3, { failed: undefined, withinMs: 5 })).impact).toMatchObject({
    failed: 0,
    late: 15,
  });
});

test.each([
  [0.9, 0],
  [0.999999, 1],
])("with a target of %d, a second with 4 failures in 24 requests makes %i incidents", (target, count) => {
  const options = {
    defaults: { nodes: 4, agentsPerNode: 1, examplesPerTask: 16 },
    objectives: { in_time: { target } },
  };
  expect(readIncidents(runUntil(1.2, { withinMs: 500 }, options))).toHaveLength(count);
});

test("harm without an action counts its first and last failures, and none twice", () => {
  // The objective allows 2 of these 20 requests to fail.
  const failures = [0, 0, 1, 20, 1, 20, 1, 0];
  const failing = defineServer("shop", {
    init(ctx) {
      ctx.sendAfter(500_000, ctx.self, "tick");
      return started(0);
    },
    handleInfo(ctx, _message, second) {
      ctx.sendAfter(1_000_000, ctx.self, "tick");
      for (let request = 0; request < 20; request++) {
        const isGood = request >= failures[second];
        recordMetric(ctx, "shop.sent");
        recordMetric(ctx, isGood ? "shop.ms" : "shop.failed", 1);
        recordOutcome(ctx, "in_time", isGood);
      }
      return noreply(second + 1);
    },
  });
  const run = runUntil(8, {}, { services: [failing] });
  expect(readIncidents(run).map(({ impact }) => impact.failed)).toEqual([22, 21]);
});

test("roles do not change the hash", async () => {
  const hashWith = async (roles) => (await runScenario(platformWith(roles), { until: "2s" })).hash;
  expect(await hashWith({})).toBe(await hashWith(undefined));
});

test("an objective's totals need no roles and outlast a crash", () => {
  const { nodes } = worldAfter(platformWith(undefined), ["at 2 s: crash n1"]);
  expect(readOutcomeTotals(nodes).in_time).toEqual({ good: 6, bad: 6 });
});

test.each([
  [{}, {}, "size"],
  [{ load: "shop.sent", objective: { metric: "shop.bad" } }, {}, "open"],
  [{}, { objective: { metric: "shop.bytes" } }, "open"],
])("of a switch %j and a number %j, Tune it yourself offers %s", (open, size, offered) => {
  const variables = Object.entries({ open, size }).map(([name, more]) => ({
    name,
    setting: `shop.${name}`,
    objective: { metric: "shop.ms" },
    ...more,
  }));
  const scenario = definePlatform({ features: [featureWith({}, { variables })] });
  const { nodes } = new Run(settingsOf(scenario, {})).world;
  expect(readClientFigures(nodes).tradeOff.variable).toBe(offered);
});

test.each([
  [[4, 4, 4], 0],
  [[5], 0],
  [[8], 1],
  [[5, 5, 5], 1],
])("with a budget of 4 failures a second, %j make %i incidents", (failures, count) => {
  const seconds = failures.map((failed, at) => ({ atS: at + 1, sent: 200, succeeded: 200 - failed, failed }));
  const harms = findPeriods({ seconds, objectiveMs: 100, errorBudget: 0.02 });
  expect(harms.filter((harm) => notableSinceUs(harm, 0.02))).toHaveLength(count);
});

test("a rise of traffic that a service's queue has hidden for eight seconds is the cause of its harm", () => {
  const seconds = Array.from({ length: 20 }, (_, at) => ({ atS: at + 1, sent: at < 11 ? 100 : 200 }));
  const harm = { fromUs: 19_000_000, seconds: seconds.slice(-1) };
  const causeIn = (scenario) => explainHarm(new Run(settingsOf(scenario, {})), harm, seconds);
  expect(causeIn(platformWith({}))).toEqual({ kind: "load", fromPerSecond: 100, toPerSecond: 200 });
  expect(causeIn(platformWith(undefined))).toEqual({ kind: "unknown" });
});

test.each([
  ["no objective", { withinMs: 100 }, {}, "50% of requests fail or come late"],
  ["no objective", { withinMs: 500 }, {}, null],
  ["an objective that allows it", { withinMs: 50 }, { in_time: { target: 0.3 } }, null],
  ["an objective that is met", { withinMs: 100 }, { in_time: { target: 0.51 } }, null],
  [
    "an objective that is met",
    { withinMs: 50 },
    { in_time: { target: 0.51 } },
    "67% of requests fail or come late",
  ],
])("with %s and %j, health follows what the clients get", (_name, roles, objectives, cause) => {
  const services = "in_time" in objectives ? [server] : [shopServer(false)];
  const features = [featureWith(roles, { objectives, services })];
  const status = readStatus(worldAfter(definePlatform({ features })));
  expect(status).toMatchObject({ word: cause ? "Degraded" : "Healthy", cause, score: cause ? 0.8 : 1 });
});

test("recorded text and actions get the titles that exist", () => {
  const settings = {
    "shop.open": { title: "Doors open", initial: true },
    "shop.size": { title: "Cart limit", initial: 1, min: 1, max: 9 },
  };
  const scenario = definePlatform({ features: [featureWith({}, { settings })] });
  expect(withTitles(scenario, "size = 2: shop.ms per shop.sent is 0.5")).toBe(
    "cart limit = 2: “Wait” per shop.sent is 0.5",
  );
  const plan = ["configure shop.open = false", "propose size = 3", "freeze size", "propose momentum = 0.6"];
  const run = new Run(settingsOf(scenario, { faults: plan.map((line) => `at 1 s: ${line}`) }));
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  const [note] = run.notes;
  expect(describeOutcome(run, note).text).toBe("Done: configure “Doors open” = false.");
  expect(run.notes.slice(1).map(({ record }) => actionText(run.world, record.action))).toEqual([
    "propose cart limit = 3",
    "freeze cart limit",
    "propose momentum = 0.6",
  ]);
  expect(variableWords(scenario, "shop.open").title).toBe("doors open");
});
