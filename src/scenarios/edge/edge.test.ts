// @module-tag slow
// Each budget against a run without it, and offline training with the catch-up that follows.

import { expect, test } from "vitest";
import { listCures } from "#analysis/faults/fault.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readConfiguration } from "#foundation/consensus/index.ts";
import { readAgents, readProposals, readServerState } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readDevices } from "./readings.ts";

const AMPLE = {
  nodes: 4,
  outages: 0,
  trialEveryTasks: 0,
  memoryKilobytes: 1_000,
  batteryMillijoules: 100_000,
};

function open(parameters = {}, plan = "") {
  const options = optionsFor("edge", 1, { ...AMPLE, ...parameters });
  const run = new Run({
    ...options,
    isLean: true,
    inputs: plan === "" ? [] : scriptOf(plan, options.scenario.actions),
  });
  const at = (seconds: number) => {
    run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return readDevices(run.world.nodes)[0];
  };
  return { run, nodes: run.world.nodes, at };
}

test("offline a device keeps its agent and trains; then it applies the missed version and merges its model", () => {
  const { nodes, at, run } = open(
    {},
    "at 2 s: take n4 offline for 22 s\nat 5 s: propose weight_decay = 0.001",
  );
  const before = at(3.5);
  const offline = at(23.9);
  expect(offline).toMatchObject({ node: "n4", link: "offline", versionsBehind: 1, syncs: before.syncs });
  expect(offline.offlineTasks).toBeGreaterThan(24);
  expect(offline.accuracy).toBeGreaterThan(before.accuracy + 0.1);
  const weightsOf = (node: number) => readServerState(nodes[node], `agent_0${node + 1}`).learnt.model.weights;
  const distance = () => Math.hypot(...weightsOf(3).map((weight, i) => weight - weightsOf(0)[i]));
  const apart = distance();
  const back = at(28);
  expect(back).toMatchObject({ link: "online", versionsBehind: 0, catchUps: 1, unsyncedTasks: 0 });
  expect(back.lastCatchUpUs).toBeLessThan(2_000_000);
  expect(distance()).toBeLessThan(apart / 2);
  expect(readAgents(nodes)[3]).toMatchObject({ restarts: 0, applied: { weight_decay: { value: 0.001 } } });
  expect(readConfiguration(nodes)).toMatchObject({ voters: [0, 1, 2], learners: [3] });
  for (const { id, checked } of run.checks.states())
    if (id.startsWith("edge_")) expect(checked).toBeGreaterThan(0);
});

test("an empty battery stops training, also across a restart of the agent, until it is recharged", () => {
  const plan = "at 4 s: kill n4:agent_04\nat 6 s: set the battery of agent_04 to 100%";
  const { at } = open({ batteryMillijoules: 100, chargeMilliwatts: 0 }, plan);
  const empty = at(3.9);
  expect(empty.trainingLacks).toBe("battery");
  expect(at(5.9).tasks).toBe(empty.tasks);
  expect(at(8).tasks).toBeGreaterThan(empty.tasks);
});

test("memory that holds one model but not three lets a device train, and makes it abstain", () => {
  const { nodes, at } = open({ memoryKilobytes: 80 }, "at 2 s: propose learning_rate = 0.05");
  expect(at(4)).toMatchObject({ trainingLacks: null, votingLacks: "memory", declined: 1 });
  expect(readProposals(nodes)[0].for).toBe(3);
  expect(readAgents(nodes)[3].vote).toMatchObject({ decision: "abstain" });
  expect(open({ memoryKilobytes: 40 }).at(3)).toMatchObject({ trainingLacks: "memory", tasks: 0 });
});

test("a slower link allows fewer syncs, and never carries more than its rate", () => {
  const [fast, slow] = [open({ bandwidthKbps: 10_000 }), open({ bandwidthKbps: 300 })];
  expect(slow.at(8).syncs).toBeGreaterThan(0);
  expect(fast.at(8).syncs).toBeGreaterThan(3 * slow.at(8).syncs);
  const { bytes, lastArrivalUs } = slow.run.world.network.peek(3, 0);
  expect(bytes).toBeLessThan((300 * 125 * lastArrivalUs) / 1e6);
});

test("a cluster without a device is refused", () => {
  const { scenario, parameters, resources } = optionsFor("edge", 1, { nodes: 3 });
  expect(scenario.checkFiles(parameters, resources)).toContain("there is no device");
});

test.each([
  ["edge_ignores_battery", "edge_battery_budget"],
  ["edge_ignores_memory", "edge_memory_budget"],
  ["edge_sync_never_retried", "edge_catches_up"],
])("%s is found by %s", (seededBug, checker) => {
  const run = new Run({ ...optionsFor("edge", 1), defects: [seededBug], isLean: true });
  run.advance(12_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});

test("every action ends as done or skipped", () => {
  const actions = [
    "take n4 offline",
    "set the battery of agent_04 to 5%",
    "set the battery of agent_01 to 5%",
    "bring n4 online",
    "give n4 2 outages of 100 ms, 100 ms apart",
  ];
  const { at, run } = open({}, actions.map((action) => `at 1 s: ${action}`).join("\n"));
  at(1.5);
  expect(outcomesOf(run).map(({ status, reason }) => reason ?? status)).toEqual([
    "done",
    "done",
    "agent_01 is not running on a device",
    "done",
    "done",
  ]);
});

test("the cure of an intermittent link ends the present outage and those to come", () => {
  const options = optionsFor("edge", 1, AMPLE);
  const inputs = scriptOf("at 1 s: give n4 5 outages of 400 ms, 200 ms apart", options.scenario.actions);
  const run = new Run({ ...options, checks: false, inputs });
  const isOfflineAt = (seconds: number): boolean => {
    run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
    return run.world.network.isCut(3, 0);
  };
  expect([1.2, 1.5, 1.75].map(isOfflineAt)).toEqual([true, false, true]);
  const [cure] = listCures(run.faults);
  expect(cure).toMatchObject({ title: "Keep n4 online", action: { kind: "steady_coverage" } });
  giveInput(run.world, cure.action);
  expect([1.875, 2.5, 3].map(isOfflineAt)).toEqual([false, false, false]);
  expect(run.faults).toMatchObject([{ label: "n4 intermittent", toUs: 1_750_001 }]);
});
