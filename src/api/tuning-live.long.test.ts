// Live variables and settings: trials on running nodes, and probation.

import { expect, test } from "vitest";
import { readLeader } from "#foundation/consensus/index.ts";
import { featureWith, openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";

const parameters = { nodes: 3 };
const isSettled = ({ states }) => states[0] === "settled";

/** The plan is made from the leader's name, which a first run finds out. */
async function withLeader(plan, atS, more = {}) {
  const open = (faults) => openTuned([workFeature()], { parameters: { ...parameters, ...more }, faults });
  const first = await open([]);
  first.at(atS);
  return open(plan(`n${readLeader(first.run.world.nodes).node + 1}`));
}

test("agents find a better size by themselves, and drop their evidence when the load changes", async () => {
  const feature = workFeature({ trialEveryTasks: 2, load: "work.jobs" });
  const { until, at, run, published } = await openTuned([feature], {
    parameters,
    faults: "at 24 s: configure work.load = 5",
  });
  const causes = [];
  run.onDomainEvent = ({ name, data }) => name === "tuning.conditions_changed" && causes.push(data.cause);
  const { values } = until(24, isSettled);
  // A job then takes less than 15 ms, instead of 20.
  expect(Math.abs(values.size - 10)).toBeLessThanOrEqual(7);
  expect(published("work.size")).toContain(values.size);
  expect(causes).toEqual([]);
  const { trials, rollbacks } = at(31);
  expect(causes).toContain("load");
  expect(trials.filter(({ current }) => current > 45).length).toBeGreaterThan(0);
  expect(rollbacks).toEqual([]);
});

test("with tuning=off agents try nothing, and still vote on a user's proposal", async () => {
  const features = [
    workFeature({ trialEveryTasks: 1 }),
    featureWith({ name: "x", type: "float", min: 0, max: 1, initial: 1, measure: (x) => 1 + x }),
  ];
  const { at } = await openTuned(features, {
    parameters: { ...parameters, trialEveryTasks: 1, tuning: "off" },
    faults: "at 6 s: propose x = 0.5",
  });
  expect(at(6)).toMatchObject({ states: [], results: [] });
  expect(at(9)).toMatchObject({ states: ["settled"], results: ["vote better", "probation harmless"] });
});

test.each(["majority", "pbft"])(
  "under %s a plain setting can be proposed, and configured afterwards",
  async (protocol) => {
    const faults = [
      "at 1 s: propose health.restart_after_ms = 9000",
      "at 1 s: propose agents.task_interval_ms = 5",
      "at 2 s: propose agents.task_interval_ms = 300",
      "at 15 s: configure agents.task_interval_ms = 700",
    ];
    const { until, at, published } = await openTuned([], { parameters: { nodes: 4, protocol }, faults });
    const { results, refusals } = until(15, isSettled);
    expect(results).toEqual(["vote harmless", "probation harmless"]);
    expect(refusals).toEqual([
      expect.stringContaining("belongs to the monitoring"),
      expect.stringContaining("100"),
    ]);
    expect(published("agents.task_interval_ms")).toEqual([300, 300, 300, 300]);
    expect(at(16.5).values["agents.task_interval_ms"]).toBe(700);
    expect(published("agents.task_interval_ms")).toEqual([700, 700, 700, 700]);
  },
);

test("a setting that stops the training is rolled back", async () => {
  const faults = "at 4 s: force agents.task_interval_ms = 60000";
  const { until } = await openTuned([], { parameters: { ...parameters, taskEveryMs: 250 }, faults });
  const { results } = until(14, ({ states }) => states[0] === "rolled_back");
  expect(results).toEqual(["probation suspect", "holdback harmful"]);
});

test.each([
  ["the leader crashes", (leader) => [`at 3 s: crash ${leader}`]],
  ["the leader is paused", (leader) => [`at 3 s: pause ${leader} for 2 s`]],
  ["the coordinator restarts", (leader) => [`at 3 s: kill ${leader}:tuning_server`]],
  [
    "the leader's clock is 5 s behind",
    (leader) => [`at 1.6 s: set the clock of ${leader}, offset -5000 ms, drift 0 ppm`],
  ],
  ["config servers restart", () => [1, 2, 3, 4, 5].map((node) => `at 3 s: kill n${node}:config_server`)],
])("a user's better value passes its trial and probation although %s", async (_title, faultsFor) => {
  const plan = (leader) => ["at 2 s: propose size = 10", ...faultsFor(leader)];
  const { until, published } = await withLeader(plan, 1.5, { nodes: 5 });
  expect(until(16, isSettled).results).toEqual(["vote better", "probation harmless"]);
  expect(new Set(published("work.size"))).toEqual(new Set([10]));
});

test("a harmful change is rolled back by the next leader", async () => {
  const plan = (leader) => ["at 3 s: force size = 90", `at 3.7 s: crash ${leader}`];
  const { until, published, at, run } = await withLeader(plan, 1.5);
  until(13, ({ states }) => states[0] === "rolled_back");
  at(run.world.nowUs / 1e6 + 0.5);
  expect(published("work.size")).toEqual([20, 20]);
});

test.each([
  ["a surge", "configure work.load = 5", ["probation suspect", "holdback harmless"]],
  ["a crash", "crash n2", ["probation harmless"]],
])("%s during probation is not blamed on the change", async (_title, fault, expected) => {
  const { until } = await openTuned([workFeature()], {
    parameters,
    faults: ["at 3 s: force size = 19", `at 4.5 s: ${fault}`],
  });
  expect(until(18, isSettled)).toMatchObject({ results: expected, rollbacks: [], values: { size: 19 } });
});

test("a node keeps the agreed value when it is cut off and its Raft and tuning servers restart", async () => {
  const faults = [
    "at 2 s: force size = 10",
    "at 3 s: cut off n3",
    "at 3.2 s: kill n3:consensus",
    "at 3.5 s: kill n3:tuning_server",
  ];
  const { at, published } = await openTuned([workFeature()], { parameters, faults });
  at(5);
  expect(published("work.size")[2]).toBe(10);
});

test("one node tries nothing by itself, and undoes a user's harmful change", async () => {
  const { at, until } = await openTuned([workFeature({ trialEveryTasks: 1 })], {
    parameters: { nodes: 1 },
    faults: "at 5 s: propose size = 90",
  });
  expect(at(5).results).toEqual([]);
  expect(until(10, ({ states }) => states[0] === "rolled_back").values.size).toBe(20);
});
