// Serving together with the features that offer models. Answers are compared with the offering feature's own model.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { taskOf } from "#mabeam/platform/index.ts";
import { applyLayers, softmax } from "#ml/learning/index.ts";
import { columnFeeds, expectClose, runOnnx } from "#testing/testkit/onnx-oracle.ts";
import { optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { exportOf } from "#worker/run-export.ts";
import { inferenceResponse } from "./model/protocol.ts";
import { readRegistry } from "./readings.ts";
import { createServingView } from "./view/serving-view.ts";

// The sequential test needs hundreds of answers for each release.
const QUICK = { nodes: 3, agentsPerNode: 1, canaryPercent: 50, canaryRequests: 20, canaryTest: "threshold" };
const ROUNDS = { roundMs: 200, stragglers: 0 };
const SEARCH = { phaseMs: 150, rounds: 3 };

function advance(run, seconds: number) {
  const { world } = run;
  run.advance(world.nowUs + seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return world.scenario.summarize(world.nodes, world);
}

function act(run, action): void {
  giveInput(run.world, { target: "network", ...action });
}

/** What a feature's export would write now if it ran without serving. */
function modelOf(feature: string, { world }) {
  return scenarioNamed(feature).trainedModel(world.nodes, world).value;
}

/** Sends the first 16 validation rows of a table. */
function ask(run) {
  const { preprocessing } = taskOf(run.world.nodes[0]);
  const rows = Array.from({ length: 16 }, (_, row) => preprocessing.validationRow(row));
  const inputs = preprocessing.columns.map(({ name }, i) => {
    const data = rows.map((row) => row[i]);
    return {
      name,
      shape: [16],
      datatype: data.some((one) => typeof one === "string") ? "BYTES" : "FP64",
      data,
    };
  });
  act(run, { kind: "infer", request: JSON.stringify({ inputs }) });
  const { body } = advance(run, 0.3).serving.responses.at(-1);
  return { rows, version: Number(body.model_version), answers: body.outputs[0].data };
}

function expectPredictions(answers, { layers, preprocessing, target }, rows): void {
  const outputs = rows.map((row) => applyLayers(layers, preprocessing.encodeRow(row).value.features));
  if (target.kind === "regression")
    expectClose(
      answers,
      outputs.map(([value]) => target.mean + value * target.deviation),
    );
  else expect(answers).toEqual(outputs.map((one) => target.classes[one.indexOf(Math.max(...one))]));
}

test.each(["species", "body_mass_g"])(
  "the answers for %s are those of a committed global model",
  (target) => {
    const run = openOnTable("platform", { with: "federated+serving", target, ...QUICK, ...ROUNDS });
    const globalModels = new Map();
    for (let step = 0; step < 40; step++) {
      advance(run, 0.1);
      const model = modelOf("federated", run);
      globalModels.set(`federated (${model?.source})`, model);
    }
    const { rows, version, answers } = ask(run);
    const { source, score } = readRegistry(run.world.nodes).history.find((one) => one.version === version);
    expectPredictions(answers, globalModels.get(source), rows);
    expect(score).toBeGreaterThan(0.7);
  },
);

test.each(["species", "body_mass_g"])(
  "AutoML's best pipeline for %s is served and exported",
  async (target) => {
    const run = openOnTable("platform", { with: "automl+serving", target, ...QUICK, ...SEARCH });
    const { automl, serving, data } = advance(run, 7);
    expect(automl.phase).toBe("done");
    expect(serving.source).toBe(`automl (round ${automl.best.round}: ${automl.best.pipeline})`);
    const best = modelOf("automl", run);
    const { rows, answers } = ask(run);
    expectPredictions(answers, best, rows);
    const { label, value } = await runOnnx(
      exportOf(run, "onnx").value.bytes,
      columnFeeds(best.preprocessing, rows),
    );
    expectPredictions(label ?? value, best, rows);
    expect([data.validationRows - data.reservedRows, data.reservedRows]).toEqual([
      automl.rows.validation,
      automl.rows.test,
    ]);
  },
);

test("flawed copies of a pipeline are caught, and a withdrawn pipeline does not return", () => {
  const run = openOnTable("platform", { with: "automl+serving", target: "body_mass_g", ...QUICK, ...SEARCH });
  const { stable } = advance(run, 7).serving;
  for (const [flaw, reason] of [
    ["bad", /^error/],
    ["slow", /^late/],
  ]) {
    act(run, { kind: "deploy_model", flaw });
    expect(advance(run, 2.5).serving.versions.at(-1)).toMatchObject({
      status: "rolled_back",
      reason: expect.stringMatching(reason),
    });
  }
  act(run, { kind: "deploy_model", flaw: "corrupt" });
  expect(advance(run, 0.5).serving.stable).toBe(stable);
  expect(createServingView().render(run, {}, {}).data.refusal).toBe("the model's artifact is missing");
  act(run, { kind: "roll_back_model" });
  expect(advance(run, 2).serving).toMatchObject({
    stable: stable - 1,
    canary: null,
    offers: [{ status: "the user withdrew it" }],
  });
});

function federationOfDigits(given = {}) {
  const parameters = {
    with: "federated+serving",
    ...QUICK,
    ...ROUNDS,
    alpha: 100,
    localTrials: false,
    ...given,
  };
  return new Run({ ...optionsFor("platform", 1, parameters), isLean: true });
}

function servedError({ world }): number {
  return world.scenario.sample(world.nodes, world).features.serving.stable.error;
}

test("a federation that is poisoned from the start serves wrong answers, unless its rule is robust", () => {
  const [mean, median] = ["mean", "median"].map((aggregator) => {
    const run = federationOfDigits({ poisoned: 1, aggregator, dropoutPercent: 0 });
    advance(run, 6);
    return servedError(run);
  });
  expect(mean).toBeGreaterThan(0.6);
  expect(median).toBeLessThan(0.35);
});

test("releases go on after the leader crashes, and a later attack is kept from the users", () => {
  const run = federationOfDigits();
  const before = advance(run, 2.5);
  giveInput(run.world, { kind: "crash_node", target: before.federated.coordinator });
  const after = advance(run, 8);
  expect(after.serving.stable).toBeGreaterThan(before.serving.versions.at(-1).version);
  act(run, { kind: "poison_updates", agents: 3 });
  const [offer] = advance(run, 4).serving.offers;
  expect(offer.score).toBeLessThan(0.4);
  expect(offer.status).toBe("it scores no better than the stable version");
  expect(servedError(run)).toBeLessThan(0.25);
});

test("with both sources on, both finish their work, and the better model is served", () => {
  const run = openOnTable("platform", {
    with: "automl+federated+serving",
    target: "body_mass_g",
    ...QUICK,
    ...ROUNDS,
    ...SEARCH,
    poisoned: 1,
  });
  const { automl, federated, serving } = advance(run, 8);
  expect(automl.testScore).toBeGreaterThan(0.7);
  expect(federated.round).toBeGreaterThan(15);
  expect(serving.source).toContain(automl.best.pipeline);
  expect(serving.offers.map(({ source, status }) => [source, status])).toEqual([
    ["automl", "it is the stable version"],
    ["federated", "it scores no better than the stable version"],
  ]);
});

test("probabilities are given as the model's outputs allow", () => {
  const task = { name: "digits", heldOut: { classCount: 2 } };
  const asked = { id: null, warnings: [], outputs: ["probabilities"] };
  const answer = (classScores) =>
    JSON.parse(inferenceResponse(task, { version: 1, outputs: [[0.25, 0.75]], classScores }, asked).body);
  expect(answer("probabilities").outputs[0].data).toEqual([0.25, 0.75]);
  expectClose(answer(undefined).outputs[0].data, softmax([0.25, 0.75]));
  expect(answer("scores")).toMatchObject({
    outputs: [],
    parameters: { warning: "version 1 gives no probabilities" },
  });
});
