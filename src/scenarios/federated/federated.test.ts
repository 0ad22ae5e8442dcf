// @module-tag slow

import { expect, test } from "vitest";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { readAgents, readHealth } from "#mabeam/platform/index.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { readFederation, summarizeFederation } from "./readings.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

const HONEST = { aggregator: "mean", poisoned: 0, stragglers: 0, dropoutPercent: 0, localSteps: 10 };

function open(given, plan = "") {
  const parameters = { ...scenarioNamed("federated").campaignParameters, ...HONEST, ...given };
  return openRun("federated", 1, {
    ...optionsFor("federated", 1, parameters),
    inputs: scriptOf(plan, ALL_ACTIONS.specs),
  });
}

function at(run, seconds) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return summarizeFederation(run.world.nodes);
}

test("the agents hold the global model, until a live attack collapses the mean", () => {
  const run = open({}, "at 4 s: poison the updates of 1 agents\nat 6 s: aggregate by krum");
  const { accuracy } = at(run, 4);
  expect(accuracy).toBeGreaterThan(0.8);
  for (const agent of readAgents(run.world.nodes)) expect(agent.accuracy).toBeCloseTo(accuracy, 1);
  expect(at(run, 6).accuracy).toBeLessThan(0.3);
  expect(at(run, 7)).toMatchObject({ aggregator: "krum", poisoned: 1 });
  expect(
    run.checks.states().filter(({ id, checked }) => id.startsWith("federated") && checked > 0),
  ).toHaveLength(4);
});

test("rounds go on without stragglers, and stall visibly without any update", () => {
  const plan =
    "at 1 s: delay the updates of 1 agents\nat 5 s: set the dropout to 100 %\nat 10 s: set the dropout to 0 %";
  const run = open({}, plan);
  expect([2, 3, 4, 5].map((seconds) => at(run, seconds).updates)).toContain(2);
  const { round, isStalled } = at(run, 10);
  expect([isStalled, readHealth(run.world.nodes).health < 1]).toEqual([true, true]);
  expect(at(run, 12).round).toBeGreaterThan(round);
  expect(at(run, 12).isStalled).toBe(false);
});

test("the coordinator survives its own crash and that of its node", () => {
  const run = open({});
  const first = at(run, 3);
  giveInput(run.world, { kind: "kill_process", target: `${first.coordinator}:federation` });
  const second = at(run, 4);
  expect(second.round).toBeGreaterThan(first.round);
  giveInput(run.world, { kind: "crash_node", target: second.coordinator });
  const third = at(run, 9);
  expect(third).toMatchObject({ updates: 3, isStalled: false });
  expect(third.coordinator).not.toBe(second.coordinator);
  expect(third.accuracy).toBeGreaterThan(second.accuracy);
});

test("more poisoned agents than there are agents are refused", () => {
  const { scenario, parameters, resources } = optionsFor("federated", 1);
  expect(scenario.checkFiles({ ...parameters, poisoned: 50 }, resources)).toMatch(
    /^poisoned must be at most \d, the number of agents; got 50$/,
  );
  expect(at(open({}, "at 1 s: poison the updates of 50 agents"), 2).poisoned).toBe(0);
});

test("Krum says when it has too few clients: at set-up, after a change of rule, and in a round", () => {
  const warningsOf = ({ world }) => world.scenario.warnings(world.nodes, world.parameters);
  const { scenario, parameters } = optionsFor("federated", 1);
  const atSetUp = (given) => scenario.warnings([], { ...parameters, nodes: 3, agentsPerNode: 2, ...given });
  expect(atSetUp({ aggregator: "krum" })).toEqual([
    "Too few clients: Krum needs 7 clients against 2 attackers (twice the attackers, plus 3), but the federation has 6, so it tolerates 1 attacker. Add agents, or set assumedAttackers to 1.",
  ]);
  expect(atSetUp({ aggregator: "krum", nodes: 7, agentsPerNode: 1 })).toEqual([]);
  expect(atSetUp({ aggregator: "median" })).toEqual([]);

  const small = { agentsPerNode: 1, localSteps: 1 };
  const changed = open(small, "at 1 s: aggregate by multi_krum\nat 2 s: aggregate by mean");
  at(changed, 0.9);
  expect(warningsOf(changed)).toEqual([]);
  at(changed, 1.1);
  expect(warningsOf(changed)[0]).toMatch(/^Too few clients: Multi-Krum needs 7 .* has 3,/);
  at(changed, 3);
  expect(warningsOf(changed)).toEqual([expect.stringMatching(/^Too few updates in \d rounds, .*Multi-Krum/)]);

  const late = open(
    { ...small, aggregator: "krum", assumedAttackers: 0 },
    "at 2 s: delay the updates of 1 agents",
  );
  expect(at(late, 2).round).toBeGreaterThan(0);
  expect(warningsOf(late)).toEqual([]);
  at(late, 4);
  expect(warningsOf(late)).toEqual([expect.stringMatching(/needs 3 clients .* but 2 answered in time/)]);
});

test("the control keeps the initial hyperparameters", () => {
  const run = open({ learningRate: 0.3 }, "at 1.5 s: propose weight_decay = 0.1");
  at(run, 3);
  const { accuracy, controlAccuracy } = readFederation(run.world.nodes).agreed.value;
  expect(controlAccuracy).toBeGreaterThan(accuracy + 0.05);
});

test.each([
  ["species", 0.9],
  ["body_mass_g", 0.7],
])("learns the penguins' %s", (target, least) => {
  expect(at(openOnTable("federated", { ...HONEST, target }), 4).accuracy).toBeGreaterThan(least);
});

test.each(SEEDED_BUGS)("$checker finds $id", ({ id, checker, parameters }) => {
  const run = openRun("federated", 1, { ...optionsFor("federated", 1, parameters), defects: [id] });
  run.advance(8_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});
