// The controller and the guard in whole runs, with all invariants.

import { describe, expect, test } from "vitest";
import { readLosses } from "#analysis/cluster/losses.ts";
import { Run } from "#analysis/run/run.ts";
import { settingsOf } from "#api/options.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { LITTLE_TRAINING, openService } from "#testing/testkit/sim/tuned-service.ts";
import { readTuning, summarizePlatform } from "../../platform/index.ts";

const SIZE = "inference_batch_size";
const LEARNT = {
  ...SMALL_SERVICE,
  ...LITTLE_TRAINING,
  with: "serving",
  maxBatchSize: 2,
  requestsPerSecond: 60,
};
const DECLARED = { ...LEARNT, approvedRange: "declared" };
const traffic = (atS, rate) => `at ${atS} s: generate ${rate} inference requests per second`;
const SURGE = traffic(8, 600);
const INTERESTS = {
  speed: { title: "Fast answers", metric: "app.latency_ms", agents: 7 },
  memory: { title: "Little memory", metric: "app.memory", limit: 205, agents: 3 },
};

function summaryAt(run, atS) {
  run.advance(atS * 1e6, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return { ranges: [], moves: [], ...summarizePlatform(run.world.nodes) };
}

/** Returns the summary at a given second, with the late or failed requests so far. */
function play(parameters, plan) {
  const { run } = playFeatures(parameters, plan.join("\n"));
  return (atS) => ({ ...summaryAt(run, atS), lost: readLosses(run.world).lost, run });
}

describe("in a tenfold surge", () => {
  test("a declared range answers at once, and the value that has lasted is agreed", () => {
    const at = play(DECLARED, [SURGE]);
    const calm = at(8);
    expect(calm.ranges).toMatchObject([{ variable: SIZE, bound: 32 }]);
    const { value, agreed } = at(11).variables[SIZE];
    expect(value).toBeGreaterThan(agreed);
    const { lost, proposals, variables } = at(18);
    expect(lost - calm.lost).toBeLessThanOrEqual(500);
    expect(proposals.find(({ isInForce }) => isInForce)).toMatchObject({
      outcome: "accepted",
      value: variables[SIZE].value,
    });
  });

  test("a learnt range ends at the first cure, and answers the second surge", () => {
    const at = play(LEARNT, [SURGE, traffic(20, 60), traffic(26, 600)]);
    const first = at(20);
    expect([first.ranges, first.moves]).toMatchObject([[{ bound: first.variables[SIZE].value }], []]);
    const calm = at(26);
    expect(calm.variables[SIZE].value).toBeLessThan(first.ranges[0].bound);
    const second = at(31);
    expect(second.moves.at(-1)).toMatchObject({ cause: "backlog", value: first.ranges[0].bound });
    expect(second.lost - calm.lost).toBeLessThanOrEqual(500);
  });

  test.each([
    ["a frozen variable", {}, [`at 1.7 s: freeze ${SIZE}`], 1],
    ["tuning=off", { tuning: "off" }, [`at 3 s: force ${SIZE}.up_to = 32`], 1],
    ["a withdrawn range", {}, [`at 4 s: force ${SIZE}.up_to = 1`], 0],
  ])("the controller does not move with %s", (_what, parameters, plan, count) => {
    const { ranges, moves } = play({ ...DECLARED, ...parameters }, [...plan, SURGE])(11);
    expect([ranges.length, moves]).toEqual([count, []]);
  });

  test("the controller stays within `ranges`, also under a wider bound", () => {
    const parameters = { ...DECLARED, ranges: `${SIZE}:2:1..5` };
    const at = play(parameters, [`at 4 s: force ${SIZE}.up_to = 32`, SURGE]);
    expect(at(3).ranges).toMatchObject([{ bound: 5 }]);
    expect(Math.max(...at(11).moves.map(({ value }) => value))).toBe(5);
  });

  test("a freeze keeps the controller's value, also when the load falls", () => {
    const at = play(DECLARED, [SURGE, `at 11 s: freeze ${SIZE}`, traffic(12, 60)]);
    const { variables, moves } = at(10.99);
    expect(variables[SIZE].agreed).toBeLessThan(variables[SIZE].value);
    const later = at(15);
    expect(later.variables[SIZE]).toEqual({
      value: variables[SIZE].value,
      version: variables[SIZE].version + 1,
    });
    expect(later.moves).toEqual(moves);
  });

  test("a new leader keeps the controller's value, and gives it up when the load falls", () => {
    const at = play({ ...DECLARED, nodes: 5 }, [SURGE, traffic(12, 60)]);
    const before = at(8.99);
    const { world } = before.run;
    const { coordinator } = readTuning(world.nodes);
    world.schedule(scriptOf(`at 9 s: crash ${world.nodes[coordinator].name}`, world.scenario.actions)[0]);
    const raised = at(12);
    expect(readTuning(world.nodes).coordinator).not.toBe(coordinator);
    expect(raised.variables[SIZE].value).toBeGreaterThan(before.variables[SIZE].agreed);
    expect(at(15).moves.at(-1)).toMatchObject({ cause: "load_fell" });
  });
});

describe("in a user's service", () => {
  const declare = (direction) => (text) =>
    text
      .replace("25e6", "8e6")
      .replace('["delay", "batch", "copies"]', '["batch"]')
      .replace('load: "app.sent",', `$& addsCapacity: "${direction}",`);
  const lowering = (text) =>
    declare("lower")(text)
      .replace("initial: START.batch", "initial: 32")
      .replace('Number(s["app.batch"])', "Math.round(64 / $&)");
  const unbound = (text) =>
    declare("higher")(text)
      .replace("recordMetric, ", "$&readVariable, ")
      .replace("const { batch, delay, copies } = state;", '$& batch = Number(readVariable(ctx, "batch"));')
      .replace("const { batch,", "let { batch,")
      .replace(/setting: `.*`,/, 'type: "integer" as const, initial: 2, min: 1, max: 64,');

  const costly = (text) =>
    declare("higher")(text)
      .replace("8e6", "999e6")
      .replace('recordMetric(ctx, "app.queue"', 'recordMetric(ctx, "app.memory", 10 * batch); $&')
      .replace('"app.queue": {', '"app.memory": { kind: "gauge", title: "Memory" }, $&')
      .replace("  objectives:", `  interests: ${JSON.stringify(INTERESTS)},\n$&`);

  async function openBatcher(edit, plan = "") {
    const scenario = await openService("batcher", LITTLE_TRAINING, edit);
    const inputs = scriptOf(plan, scenario.actions);
    return new Run({ ...settingsOf(scenario, { seed: 1, parameters: LITTLE_TRAINING }), inputs });
  }

  test("the search stops when its trials have cost more than tuning has saved", async () => {
    // Every larger batch is late, and the other two variables are still untried after the first one.
    const edit = (text) =>
      text
        .replace("25e6", "999e6")
        .replace("SECOND = 15", "SECOND = 100")
        .replace("(45 + 4 * size)", "(size > 2 ? 320 : 2)")
        .replace('["delay", "batch", "copies"]', '["batch", "delay", "copies"]');
    const run = await openBatcher(edit);
    expect(summaryAt(run, 14).trials.map(({ verdict }) => verdict)).toEqual(["harmful"]);
    expect(readTuning(run.world.nodes).studies.batch.memory.balance).toBeLessThan(0);
  });

  test("an interest narrows the range to its limit once it knows the cost, and vetoes a wider one", async () => {
    const run = await openBatcher(costly, "at 18 s: propose batch.up_to = 40");
    expect(summaryAt(run, 3).ranges).toMatchObject([{ bound: 64 }]);
    const { ranges, proposals } = summaryAt(run, 20);
    expect(ranges).toMatchObject([{ bound: 20 }]);
    expect(proposals.find(({ value }) => value === 40)).toMatchObject({
      outcome: "rejected",
      against: 3,
      for: 7,
    });
  });

  test.each([
    ["the controller moves a variable that adds capacity as it falls", lowering, -1],
    ["the controller moves a variable that has no setting", unbound, 1],
  ])("%s", async (_what, edit, sign) => {
    const { moves, objectives } = summaryAt(await openBatcher(edit), 14);
    expect(Math.sign(moves[0].value - moves[0].from)).toBe(sign);
    expect(objectives.find(({ id }) => id === "in_time").bad).toBeLessThanOrEqual(100);
  });
});

test.each([12, 22])(
  "a change that has ruined the model is undone when its liars are honest at %i s",
  (honestS) => {
    const making = (atS, behaviour) =>
      [1, 2, 3, 4, 5, 6, 7].map((agent) => `at ${atS} s: make agent_0${agent} ${behaviour}`);
    const plan = [
      ...making(8, "colluding"),
      "at 9 s: propose learning_rate = 0.95 together with momentum = 0.99",
      ...making(honestS, "correct"),
    ];
    const parameters = { networkVariables: "off", initialHiddenUnits: 32, learningRate: 0.05 };
    const { accuracy, rollbacks } = summaryAt(playFeatures(parameters, plan.join("\n")).run, 35);
    expect(rollbacks[0].values).toMatchObject({ learning_rate: 0.95 });
    expect(accuracy).toBeGreaterThan(0.85);
  },
);
