// @module-tag slow
// Rounds beside other work, and votes that measure the global model.

import { expect, test } from "vitest";
import { readAgentStates, readProposals, readVariableValues } from "#mabeam/platform/index.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";
import { readFederation } from "./readings.ts";

const SMALL = {
  with: "federated",
  nodes: 3,
  agentsPerNode: 1,
  stragglers: 0,
  dropoutPercent: 0,
};
const QUICK = { ...SMALL, roundMs: 200, batchSize: 16, alpha: 0.1 };

function play(parameters, plan: string, seconds: number) {
  const played = playFeatures(parameters, plan);
  played.summaryAt(seconds);
  expect(played.run.checks.firstViolation).toBeUndefined();
  const { nodes } = played.run.world;
  const agreedValue = (variable: string) =>
    readVariableValues(nodes).find(({ name }) => name === variable)?.value;
  return { ...played, nodes, agreedValue, global: readFederation(nodes).agreed?.value };
}

test("rounds keep their pace beside the jobs of other features", () => {
  const busy = { ...SMALL, with: "agent-pools+automl+boosting+federated+ml-sessions", trialEveryTasks: 0 };
  const { timesOf, global } = play(busy, "", 4);
  expect(timesOf("federated.round_committed").length).toBeGreaterThanOrEqual(5);
  expect(global.contributions).toHaveLength(3);
});

test("an agent joins a round when it gets its permit", () => {
  const { run, summaryAt } = playFeatures(
    { ...SMALL, with: "compute-market+federated", trialEveryTasks: 0 },
    "",
  );
  expect(summaryAt(2).federated).toMatchObject({ round: 1, updates: 3 });
  expect(run.checks.firstViolation).toBeUndefined();
});

test("on skewed shards the search raises a low rate, and the global model beats its control", () => {
  const { agreedValue, global } = play({ ...QUICK, learningRate: 0.01, trialEveryTasks: 2 }, "", 6);
  expect(agreedValue("learning_rate")).toBeGreaterThan(0.01);
  expect(global.accuracy).toBeGreaterThan(global.controlAccuracy + 0.05);
});

test("the search tries other steps than a switch to Adam", () => {
  const { run } = play({ ...QUICK, networkVariables: "on", learningRate: 0.01, trialEveryTasks: 2 }, "", 3);
  const tried = run.domain
    .withArchive()
    .flatMap(({ name, data }) => (name === "agent.trial_finished" ? data.variable : []));
  expect(tried).not.toEqual([]);
  expect(tried).not.toContain("optimiser");
});

test.each(["majority", "negotiation"])(
  "under %s a user's proposal waits for its trial, and only the value that helps the global model passes",
  (protocol) => {
    const plan = "at 1 s: propose learning_rate = 0.06\nat 3 s: propose learning_rate = 0.002";
    const given = {
      ...QUICK,
      localSteps: 4,
      learningRate: 0.02,
      localTrials: false,
      protocol,
      protocolRounds: 2,
    };
    const { nodes, agreedValue } = play(given, plan, 9);
    expect(readProposals(nodes).map(({ state }) => state)).toEqual(["rejected", "settled"]);
    expect(agreedValue("learning_rate")).toBe(0.06);
  },
);

test("a round has the same number of examples at any batch size", () => {
  const { nodes, agreedValue } = play(
    { ...QUICK, learningRate: 0.02, localTrials: false },
    "at 1 s: propose batch_size = 8",
    4,
  );
  expect(agreedValue("batch_size")).toBe(8);
  for (const { learnt } of readAgentStates(nodes).values()) expect(learnt.examples).toBe(160 * learnt.tasks);
});

test("a rollback brings back the global model from before the harmful change", () => {
  const liars = ["agent_01", "agent_02"].map(
    (agent) => `at 3 s: make ${agent} colluding\nat 4.5 s: make ${agent} correct`,
  );
  const plan = [...liars, "at 3.1 s: propose learning_rate = 1 together with momentum = 0.99"].join("\n");
  const { run, summaryAt } = playFeatures({ ...QUICK, alpha: 0.5, localTrials: false }, plan);
  const before = summaryAt(3).federated.accuracy;
  const after = Array.from({ length: 30 }, (_, step) => {
    run.advance(3_200_000 + 200_000 * step, Number.POSITIVE_INFINITY);
    return readFederation(run.world.nodes).agreed.value.accuracy;
  });
  expect(Math.min(...after)).toBeLessThan(0.3);
  // Training alone would need more than one round.
  expect(after.find((_, step) => after[step - 1] < 0.3 && after[step] >= 0.3)).toBeGreaterThan(before - 0.02);
  expect(after.at(-1)).toBeGreaterThan(before - 0.02);
  expect(run.checks.firstViolation).toBeUndefined();
});
