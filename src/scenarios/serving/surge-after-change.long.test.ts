// Surges that meet a user's change of the batch size, or a fault.

import { expect, test } from "vitest";
import { readLosses } from "#analysis/cluster/losses.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { readTeam, readTuning } from "#mabeam/platform/index.ts";
import { variableOf } from "#mabeam/variables/index.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";

const LIGHT = {
  trafficPattern: "steady",
  examplesPerTask: 16,
  networkVariables: "off",
  drawnDigits: "off",
  initialHiddenUnits: 16,
  learningRate: 0.05,
  trialEveryTasks: 1_000,
  taskEveryMs: 1_000,
};

const traffic = (atS, perSecond) => `at ${atS} s: generate ${perSecond} inference requests per second`;

function play(approvedRange, verb, changeS, surgeS, seed = 42) {
  const plan = [`at ${changeS} s: ${verb} inference_batch_size = 4`, traffic(surgeS, 1_000)];
  return playPlan(plan, surgeS + 10, seed, approvedRange);
}

function playPlan(plan, untilS, seed, approvedRange = "declared") {
  const parameters = { ...DEFAULT_SCENARIO.preset, ...LIGHT, approvedRange };
  const { run, summaryAt } = playFeatures(parameters, plan.join("\n"), seed);
  const { moves = [], trials } = summaryAt(untilS);
  expect(run.checks.firstViolation).toBeUndefined();
  const { nodes } = run.world;
  const bound = variableOf(readTeam(nodes), "inference_batch_size.up_to");
  return {
    lost: readLosses(run.world).lost,
    bound: bound?.value,
    rollbacks: readTuning(nodes).rollbacks,
    moves,
    trials,
  };
}

test("the user's value is not blamed for the surge, also before the load has a baseline", () => {
  expect(play("learnt", "force", 2, 5).rollbacks).toEqual([]);
});

test("a cure is learnt although its queues still swing", () => {
  expect(play("learnt", "force", 8, 11, 45).bound).toBe(16);
});

test("a cure is learnt although the surge has first undone an old change of the agents", () => {
  const parameters = { ...DEFAULT_SCENARIO.preset, trafficPattern: "steady" };
  const { run, summaryAt } = playFeatures(parameters, traffic(32, 1_000), 35_006);
  summaryAt(38);
  const { nodes } = run.world;
  expect(readTuning(nodes).rollbacks).toMatchObject([{ cause: "slo" }]);
  expect(variableOf(readTeam(nodes), "inference_batch_size.up_to").value).toBe(16);
});

test("the controller does not wait for the probation", () => {
  expect(play("declared", "force", 2, 5).moves[0].atUs).toBeLessThan(5.3e6);
});

test("the controller turns back from a size whose answers are slower", () => {
  expect(play("declared", "force", 8, 11).lost).toBeLessThan(1_200);
});

test("a trial beside the controller's value does not narrow the range", () => {
  expect(play("declared", "propose", 8, 8.5).bound).toBe(32);
});

test("no node goes back to the value that the controller found too small", () => {
  const { trials, lost } = playPlan([traffic(6, 900), "at 9 s: force inference_batch_size = 20"], 14, 55_004);
  expect(trials.map(({ purpose }) => purpose)).not.toContain("holdback");
  expect(lost).toBeLessThan(250);
});

test("the time in which a variable was frozen does not count against the controller", () => {
  const plan = [
    "at 4 s: freeze inference_batch_size",
    traffic(5, 1_000),
    "at 9 s: release inference_batch_size",
  ];
  const { moves } = playPlan(plan, 12, 55_001);
  expect(moves[0].cause).toBe("backlog");
  expect(moves.map(({ cause }) => cause)).not.toContain("hand_over");
});

test("the requests in flight of a larger batch do not drive the size up", () => {
  const plan = ["at 5 s: hand leadership over to n2", traffic(10, 800), "at 10300 ms: crash n2 for 8 s"];
  expect(playPlan(plan, 20, 54_005).lost).toBeLessThan(600);
});

test("a new surge gets the controller again after it has handed over", () => {
  const slow = [1, 2, 3, 4, 5].map((node) => `at 4 s: slow n${node} by 4 for 8 s`);
  const { moves } = playPlan([traffic(3, 150), ...slow, traffic(12, 1_100)], 14, 1);
  expect(moves.some(({ cause, atUs }) => cause === "hand_over" && atUs < 12e6)).toBe(true);
  expect(moves.find(({ atUs }) => atUs > 12e6).atUs).toBeLessThan(12.6e6);
});

test("at a peak, an interest that is past its limit takes small steps, and none back", () => {
  const { moves, trials } = playPlan([traffic(3, 1_100)], 20, 1);
  const { value, atUs } = moves.at(-1);
  const tried = trials.flatMap((one) =>
    one.startedAtUs > atUs ? (one.values.inference_batch_size ?? []) : [],
  );
  expect(tried.length).toBeGreaterThan(0);
  expect(tried.filter((size) => size < value || size > 1.7 * value)).toEqual([]);
});
