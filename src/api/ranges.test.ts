// The parameter `ranges`: starting values, and the values within which agents move.

import { expect, test } from "vitest";
import { receiveWithin } from "#beam/kernel/index.ts";
import { overridesIn } from "#beam/world/parameter-defaults.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { readConfig, readLiveStudy, readTeam } from "#mabeam/platform/index.ts";
import { FEATURE_VARIABLES, formatRanges, parseRanges } from "#mabeam/tuning/model/index.ts";
import { propose } from "./agents.ts";
import { defineFeature } from "./define-feature.ts";
import { definePlatform } from "./define-platform.ts";
import { proposeVariableChange } from "./proposals.ts";
import { runTuning } from "./testkit/tuning.ts";

const objective = { metric: "app.cost" };
const platformWith = (parameters = {}) =>
  definePlatform({
    features: [
      defineFeature({
        id: "app",
        parameters,
        metrics: { "app.cost": { kind: "gauge" } },
        settings: {
          "app.workers": { initial: 4, min: 1, max: 64, isWhole: true },
          "app.share": { initial: 0.5, min: -1, max: 1 },
          "app.policy": { initial: "lru", choices: ["lru", "lfu", "a/b c"] },
          "app.cache": false,
        },
        variables: ["workers", "share", "policy", "cache"].map((name) => ({
          name,
          setting: `app.${name}`,
          objective,
        })),
      }),
    ],
  });
const platform = platformWith();
const runWith = (ranges, until = "1s") => runTuning(platform, { until, parameters: { ranges } });

test("variables and their settings start at the given values, and only the tuner's limits are narrowed", async () => {
  const text = "workers:8:6..25+share:-0.25:-0.5..1e-7+policy:a%2fb%20c:lfu/a%2fb%20c+cache:true";
  const { nodes } = (await runWith(text)).run.world;
  const starts = [8, -0.25, "a/b c", true];
  const { variables } = readTeam(nodes);
  expect(["workers", "share", "policy", "cache"].map((name) => variables[name].value)).toEqual(starts);
  const settings = readConfig(nodes).settings.filter(({ path }) => path.startsWith("app."));
  expect(settings.map(({ value }) => value)).toEqual(starts);
  expect(variables.workers.spec).toMatchObject({ min: 1, max: 64 });
  expect(readLiveStudy(nodes).variables).toMatchObject([
    { spec: { min: 6, max: 25 } },
    { spec: { min: -0.5, max: 1e-7 } },
    { spec: { choices: ["lfu", "a/b c"] } },
    { definition: { trialEveryTasks: 0 } },
  ]);
  expect(formatRanges(parseRanges(text, FEATURE_VARIABLES.valuesIn(nodes[0])).value)).toBe(text);
});

test.each([
  ["workers", 'write NAME:START:MIN..MAX, NAME:START:CHOICE/CHOICE or NAME:VALUE; got "workers"'],
  ["wrokers:8", 'there is no live variable "wrokers"; this run has workers, share, policy, cache'],
  ["workers:8+app.workers:9", "app.workers is given twice"],
  ["workers:8:6-25", 'write the range of workers as MIN..MAX; got "6-25"'],
  ["workers:8:6..65", /workers must be .*64/],
  ["workers:", "workers must be a whole number"],
  ["workers:8.5", "workers must be a whole number"],
  ["workers:8:..9", "workers must be a whole number"],
  ["workers:8:25..6", "lower end first"],
  ["workers:4:6..25", "workers starts at 4, outside its range 6..25"],
  ["policy:lru:lru/fifo", "policy must be one of lru, lfu"],
  ["cache:yes", "cache must be true or false"],
])("ranges=%s is refused", async (text, message) => {
  await expect(runWith(text)).rejects.toThrow(message);
});

test("a run without ranges does not list the parameter, and the variables' own limits change no hash", async () => {
  for (const given of [{}, { ranges: "" }]) {
    expect(resolveParameters(platform, given).value).not.toHaveProperty("ranges");
    expect(overridesIn(platform.parameters, given)).not.toHaveProperty("ranges");
  }
  expect((await runWith("workers:4:1..64")).report.hash).toBe((await runWith("")).report.hash);
});

test.each(["", "10\u00a0ms"])("a text variable can be held at %j, as a search does", async (initial) => {
  const variables = [{ name: "label", type: "string", initial, objective }];
  const app = defineFeature({ id: "app", metrics: { "app.cost": { kind: "gauge" } }, variables });
  const { currentOf } = await runTuning(definePlatform({ features: [app] }), {
    until: "1s",
    parameters: { ranges: formatRanges([{ name: "label", start: initial }]) },
  });
  expect(currentOf("label")).toBe(initial);
});

test("a person can still set a value outside the range", async () => {
  const parameters = { ranges: "workers:8:6..25" };
  const { currentOf } = await runTuning(platform, {
    until: "3s",
    parameters,
    faults: "at 2 s: force workers = 40",
  });
  expect(currentOf("workers")).toBe(40);
});

test("a user's agent proposes the nearer end of the range, and no choice outside it", async () => {
  const step = (ctx, sent) => {
    if (sent === 4) propose(ctx, "workers", 60);
    if (sent === 4) propose(ctx, "policy", "lfu");
    return sent + 1;
  };
  const app = defineFeature({
    id: "app",
    settings: {
      "app.workers": { initial: 4, min: 1, max: 64, isWhole: true },
      "app.policy": { initial: "lru", choices: ["lru", "lfu"] },
    },
    variables: ["workers", "policy"].map((name) => ({ name, setting: `app.${name}` })),
    agents: { scaler: { count: 1, state: 0, everyMs: 500, step } },
  });
  const finalValues = async (ranges) => {
    const { currentOf } = await runTuning(definePlatform({ features: [app] }), {
      until: "5s",
      parameters: { ranges },
    });
    return ["workers", "policy"].map(currentOf);
  };
  expect(await finalValues("")).toEqual([60, "lfu"]);
  expect(await finalValues("workers:8:6..25+policy:lru")).toEqual([25, "lru"]);
});

test.each([
  ["an agent at its start", { onStart: (ctx) => propose(ctx, "workers", 60) }, 25],
  ["an agent's task", { onStart: (ctx) => void ctx.spawn(["proposer", "run", []]) }, 25],
  ["another process", { onStart: (ctx) => void ctx.spawn(["proposer", "delegate", []]) }, 60],
])("a range binds the proposal of %s only if it counts as an agent's", async (_, callbacks, expected) => {
  const functions = {
    *run(ctx) {
      yield* proposeVariableChange(ctx, "workers", 60);
    },
    *delegate(ctx) {
      ctx.spawn(["proposer", "run", []]);
      yield* receiveWithin(1, () => false);
    },
  };
  const app = defineFeature({
    id: "app",
    modules: [{ name: "proposer", functions }],
    settings: { "app.workers": { initial: 4, min: 1, max: 64, isWhole: true } },
    variables: [{ name: "workers", setting: "app.workers" }],
    agents: { scaler: { count: 1, ...callbacks } },
  });
  const { currentOf } = await runTuning(definePlatform({ features: [app] }), {
    until: "3s",
    parameters: { ranges: "workers:8:6..25" },
  });
  expect(currentOf("workers")).toBe(expected);
});

test("a user's own parameter named ranges wins", async () => {
  const own = platformWith({ ranges: "none" });
  const { currentOf } = await runTuning(own, { until: "1s", parameters: { ranges: "workers:8" } });
  expect(currentOf("workers")).toBe(4);
});
