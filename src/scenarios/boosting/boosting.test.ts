// @module-tag slow

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { createPrng, ok } from "#beam/base/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readHealth, readProposals } from "#mabeam/platform/index.ts";
import { fitBoosting } from "#ml/boosting/index.ts";
import { provideTableReader } from "#ml/learning/index.ts";
import { readTableTask } from "#ml/tables/index.ts";
import { optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { installTableReader } from "#worker/table-reader.ts";
import { rowsBetween } from "./model/task.ts";
import { readBoosting, readPhase } from "./readings.ts";

installTableReader();

const scenario = scenarioNamed("boosting");
const FIXED = { agentsPerNode: 1, tuningTrials: 0, boostingRounds: 8, minLeafRows: 2, rowShare: 0.8 };
const TUNED = { target: "amount", treeDepth: 1, treeLearningRate: 0.5, tuningTrials: 2, refit: false };

/** Numbers with gaps and a category. `amount` needs trees of depth 2, and the two classifications follow it. */
function table(rows) {
  const random = createPrng("boosting");
  const lines = Array.from({ length: rows }, (_, row) => {
    const [x, y, colour] = [random.nextUnit(), random.nextUnit(), row % 3];
    const amount = 10 * (x - 0.3) * (y - 0.3) + colour / 2 + random.nextUnit() / 2;
    const size = amount < 0.7 ? "small" : amount < 1.5 ? "medium" : "large";
    return [x.toFixed(3), row % 11 ? y.toFixed(3) : "", "rgb"[colour], amount.toFixed(3), size, amount > 1];
  });
  return ["x,y,colour,amount,size,big", ...lines].join("\n");
}

function optionsOf(given, plan = "", rows = 300) {
  const others = ["amount", "size", "big"].filter((name) => name !== given.target);
  const types = others.map((name) => `${name}:ignore`).join(",");
  const { parameters } = optionsFor("boosting", 1, { ...FIXED, data: "table.csv", types, ...given });
  const resources = { "table.csv": new TextEncoder().encode(table(rows)) };
  return { scenario, seed: 1, parameters, resources, inputs: scriptOf(plan, scenario.actions), isLean: true };
}

function at(run, seconds) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return readBoosting(run.world.nodes);
}

function finish(run) {
  do at(run, run.world.nowUs / 1_000_000 + 0.5);
  while (readPhase(run.world.nodes) !== "done" && run.world.nowUs < 60_000_000);
  return readBoosting(run.world.nodes);
}

function expectModelsOfOneLearner({ phase, task, hyperparameters, tested, refitted }) {
  const { frame, train, validation } = task;
  expect(phase).toBe("done");
  expect(tested.model).toEqual(fitBoosting(frame, train, validation, hyperparameters));
  expect(tested.model.trees[0].column.length).toBeGreaterThan(1);
  const rounds = refitted.model.trees.length / refitted.model.base.length;
  const all = rowsBetween(0, frame.rows);
  expect(refitted.model).toEqual(fitBoosting(frame, all, new Uint32Array(), { ...hyperparameters, rounds }));
}

test.each([
  ["amount", 300, { patience: 2, treeLearningRate: 1, treeDepth: 4, boostingRounds: 30 }],
  ["big", 300, { classWeights: "balanced", boostingRounds: 3 }],
  ["size", 18, { boostingRounds: 3 }],
])("1 agent and 20 grow the model of one learner, for %s from %i rows", (target, rows, given) => {
  const [one, twenty] = [{ nodes: 1 }, { nodes: 2, agentsPerNode: 10 }].map((team) =>
    finish(new Run(optionsOf({ target, ...given, ...team }, "", rows))),
  );
  expectModelsOfOneLearner(twenty);
  expect(twenty.shards).toHaveLength(20);
  expect(twenty.shards.some((shard) => shard.rows === 0)).toBe(rows < 30);
  expect(twenty.refitted.fingerprint).toBe(one.refitted.fingerprint);
  expect([twenty.losses, twenty.tested]).toEqual([one.losses, one.tested]);
  expect(one.losses.validation.length).toBe(
    Math.min(given.boostingRounds, one.bestRounds + (given.patience ?? 9)),
  );
});

test("a killed agent's shard is taken over and given back, and an added agent gets one", () => {
  const plan = "at 1.5 s: kill the holder of shard 2\nat 3 s: add an agent";
  const run = new Run(optionsOf({ target: "size", levelMs: 100 }, plan));
  expect(at(run, 2).shards[1]).toMatchObject({ owner: "agent_02", holder: "agent_01" });
  const done = finish(run);
  expect(done.shards.map(({ holder }) => holder)).toEqual(["agent_01", "agent_02", "agent_03", "agent_04"]);
  expect(done.takeovers).toBeGreaterThanOrEqual(1);
  expectModelsOfOneLearner(done);
});

test("the model outlasts the leader, a partition, and lost, late and repeated messages", () => {
  const noise = ["n1-n2", "n1-n3", "n2-n3"].map(
    (link) => `at 1 s: disturb ${link}, loss 5%, copies 30%, reordering 40 ms`,
  );
  const plan = [
    ...noise,
    "at 7 s: cut off n1 for 2 s",
    "at 7 s: stop agent_03 for 3 s",
    "at 11 s: calm every link",
  ];
  const run = new Run(optionsOf({ target: "amount", boostingRounds: 16 }, plan.join("\n")));
  giveInput(run.world, { kind: "crash_node", target: at(run, 2.5).coordinator });
  at(run, 6);
  giveInput(run.world, { kind: "restart_node", target: run.world.nodes.find(({ up }) => !up).name });
  expect(at(run, 7).phase).not.toBe("done");
  expectModelsOfOneLearner(finish(run));
});

test("the model outlasts a crash of all nodes in the fit, the test and the refit", () => {
  const run = new Run(optionsOf({ target: "amount", boostingRounds: 4, levelMs: 40 }));
  const { world } = run;
  for (const phase of ["fit", "test", "refit"]) {
    while (readPhase(world.nodes) !== phase && world.nowUs < 30_000_000 && !run.stopped)
      run.advance(world.nowUs + 10_000, Number.POSITIVE_INFINITY);
    expect([run.checks.firstViolation, readPhase(world.nodes)]).toEqual([undefined, phase]);
    for (const kind of ["crash_node", "restart_node"]) {
      for (const { name } of world.nodes) giveInput(world, { kind, target: name });
      run.advance(world.nowUs + 10_000, Number.POSITIVE_INFINITY);
      expect(world.nodes.some(({ up }) => up)).toBe(kind === "restart_node");
    }
  }
  expectModelsOfOneLearner(finish(run));
});

test("a training without agents is reported as stalled, and goes on when one returns", () => {
  const run = new Run(
    optionsOf({ target: "big", nodes: 1, levelMs: 100 }, "at 1.5 s: stop agent_01 for 8 s"),
  );
  expect(at(run, 9)).toMatchObject({ phase: "fit", isStalled: true });
  expect(readHealth(run.world.nodes).health).toBeLessThan(1);
  expectModelsOfOneLearner(finish(run));
});

test("the agents vote for deeper trees, and no trial, vote or tree depends on the test rows", () => {
  const open = () => new Run(optionsOf({ ...TUNED, tuningTrials: 3 }));
  const run = open();
  const plain = finish(run);
  expect(plain.hyperparameters.depth).toBeGreaterThan(1);
  expect(JSON.stringify(readProposals(run.world.nodes))).toContain("tree_depth");
  provideTableReader((bytes, settings) => {
    const task = readTableTask(bytes, settings).value;
    const { frame, test: rows } = task.frameTask;
    const spoilt = (values) => values.map((value, row) => (rows.includes(row) ? 0 : value));
    const columns = frame.columns.map((column) => ({ ...column, values: spoilt(column.values) }));
    return ok({
      ...task,
      frameTask: { ...task.frameTask, frame: { ...frame, columns, y: spoilt(frame.y) } },
    });
  });
  try {
    const other = finish(open());
    expect([other.trials, other.losses, other.model]).toEqual([plain.trials, plain.losses, plain.model]);
    expect(other.tested.testLoss).not.toBe(plain.tested.testLoss);
  } finally {
    installTableReader();
  }
});

test("tuning ends although its variable is frozen", () => {
  const plan = "at 1.2 s: freeze tree_depth\nat 1.2 s: freeze tree_learning_rate";
  const { trials, hyperparameters } = finish(
    new Run(optionsOf({ ...TUNED, levelMs: 300, boostingRounds: 4 }, plan)),
  );
  expect(trials.map(({ outcome }) => outcome)).toContain("rejected");
  expect(hyperparameters).toMatchObject({ depth: 1, learningRate: 0.5 });
});

test("a user's accepted proposal restarts the fit, and after the test it waits for the next training", () => {
  const plan = "at 1.5 s: propose tree_learning_rate = 0.01\nat 2 s: propose tree_depth = 2";
  const run = new Run(optionsOf({ ...TUNED, tuningTrials: 0, refit: true, levelMs: 100 }, plan));
  const first = finish(run);
  expect(first.hyperparameters).toMatchObject({ depth: 2, learningRate: 0.5 });
  expectModelsOfOneLearner(first);
  const seconds = run.world.nowUs / 1_000_000;
  giveInput(run.world, scriptOf("at 1 s: propose tree_depth = 3", scenario.actions)[0].action);
  expect(at(run, seconds + 1).tested).toEqual(first.tested);
  giveInput(run.world, { kind: "train_again" });
  expect(finish(run)).toMatchObject({ training: 2, hyperparameters: { depth: 3 } });
});

test("rewinding gives the same hash", () => {
  const options = optionsOf({ ...TUNED, refit: true }, "at 2.5 s: kill the holder of shard 1");
  const run = new Run({ ...options, checks: false });
  const { world } = run;
  at(run, 2.2);
  const snapshot = world.snapshot();
  expect(at(run, 5).takeovers).toBeGreaterThan(0);
  const hash = world.hash();
  world.restore(snapshot);
  at(run, 5);
  expect(world.hash()).toBe(hash);
});
