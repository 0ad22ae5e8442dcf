// A tenfold surge that meets the trial or the probation of a user's batch size.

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

function play(approvedRange, verb, changeS, surgeS, seed = 42) {
  const plan = `at ${changeS} s: ${verb} inference_batch_size = 4\nat ${surgeS} s: generate 1000 inference requests per second`;
  const { run, summaryAt } = playFeatures(
    { ...DEFAULT_SCENARIO.preset, ...LIGHT, approvedRange },
    plan,
    seed,
  );
  summaryAt(surgeS + 10);
  expect(run.checks.firstViolation).toBeUndefined();
  const { nodes } = run.world;
  const bound = variableOf(readTeam(nodes), "inference_batch_size.up_to");
  return { lost: readLosses(run.world).lost, bound: bound?.value, rollbacks: readTuning(nodes).rollbacks };
}

test("the user's value is not blamed for the surge, also before the load has a baseline", () => {
  expect(play("learnt", "force", 2, 5).rollbacks).toEqual([]);
});

test("a cure is learnt although its queues still swing", () => {
  expect(play("learnt", "force", 8, 11, 45).bound).toBe(16);
});

test("the controller does not wait for the probation", () => {
  expect(play("declared", "force", 2, 5).lost).toBeLessThan(500);
});

test("the controller turns back from a size whose answers are slower", () => {
  expect(play("declared", "force", 8, 11).lost).toBeLessThan(1_200);
});

test("a trial beside the controller's value does not narrow the range", () => {
  expect(play("declared", "propose", 8, 8.5).bound).toBe(32);
});
