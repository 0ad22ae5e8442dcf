// @module-tag slow
// The federation beside features that allow, count or change the agents' training.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readAgentStates, readProposals } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { platformPreset } from "../platform/index.ts";
import { FEATURE } from "./feature.ts";

const QUICK = { nodes: 3, agentsPerNode: 1, roundMs: 200, stragglers: 0, dropoutPercent: 0 };

function at(run, seconds: number) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return run.world.scenario.summarize(run.world.nodes, run.world);
}

test("another role allows and sees each update as a task, but cannot change the global model", () => {
  const seen = new Set();
  const role = {
    mayTrain: (_ctx, { spec }) => spec.index > 0,
    afterTask(_ctx, agent) {
      const { learnt } = agent;
      seen.add(agent.spec.id);
      const model = { ...learnt.model, weights: learnt.model.weights.map(() => 0) };
      return { ...agent, learnt: { ...learnt, model } };
    },
  };
  const other = { id: "other", title: "Other", summary: "", cluster: () => ({ role }) };
  const scenario = platformPreset({ features: [FEATURE, other] });
  const run = new Run({ ...optionsFor("federated", 1, QUICK), scenario });
  expect(at(run, 4).federated.updates).toBe(2);
  expect([...seen].sort()).toEqual(["agent_02", "agent_03"]);
  for (const { learnt } of readAgentStates(run.world.nodes).values())
    expect(learnt.model.weights.some((weight) => weight !== 0)).toBe(true);
});

test.each([
  ["federated", {}, false],
  ["federated", { with: "automl", phaseMs: 60_000 }, true],
  ["platform", { with: "federated" }, true],
])("%s with %o: the agents propose hyperparameters: %s", (id, given, isSearching) => {
  const run = new Run(optionsFor(id, 1, { ...QUICK, trialEveryTasks: 2, learningRate: 0.5, ...given }));
  at(run, 4);
  expect(readProposals(run.world.nodes).length > 0).toBe(isSearching);
});

test("its rounds and AutoML's share the log and the agents, and both outlast the leader", () => {
  const given = { with: "automl+federated", target: "species", ...QUICK, phaseMs: 200, rounds: 4 };
  const run = openOnTable("platform", given);
  const before = at(run, 2);
  giveInput(run.world, { kind: "crash_node", target: before.federated.coordinator });
  const { automl, federated } = at(run, 14);
  expect(before.automl.testScore).toBeNull();
  expect(automl.testScore).toBeGreaterThan(0.85);
  expect(federated.round).toBeGreaterThan(before.federated.round + 10);
  expect(federated.accuracy).toBeGreaterThan(0.85);
});

test.each([
  ["federated+serving", 10, "label"],
  ["automl+federated+serving", 20, "label"],
  ["automl+federated+serving", 20, "amount"],
])("%s works on a table of %i rows, for its %s", (features, rows, target) => {
  const lines = Array.from({ length: rows }, (_, i) => `${i}.5,${i < rows / 2 ? "a" : "b"},${3 * i}.25`);
  const csv = ["x,label,amount", ...lines].join("\n");
  const given = { with: features, target, ...QUICK, agentsPerNode: 3 };
  const { federated, serving } = at(openOnTable("platform", given, { csv }), 4);
  expect(federated.round).toBeGreaterThan(5);
  expect(serving.succeeded).toBeGreaterThan(30);
});
