// @module-tag slow
// The exported model in ONNX Runtime, against our own predictions.

import { unzipSync } from "fflate";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { applyLayers, emptyPredictions, evaluate, softmax } from "#ml/learning/index.ts";
import { columnFeeds, expectClose, pixelFeeds, runOnnx } from "#testing/testkit/onnx-oracle.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { exportOf } from "#worker/run-export.ts";
import { learningTaskOf } from "../setup/task.ts";
import { readAgentStates } from "./team.ts";

const FAST = { nodes: 1, taskEveryMs: 200, learningRate: 0.1, trialEveryTasks: 0 };

function trained(run) {
  run.advance(3_000_000, Number.POSITIVE_INFINITY);
  const { scenario, nodes, parameters, resources } = run.world;
  const model = scenario.trainedModel(nodes, { parameters, resources }).value;
  const { heldOut } = learningTaskOf(parameters, resources);
  const { rows, features, featureCount } = heldOut;
  const own = emptyPredictions(heldOut);
  evaluate(readAgentStates(nodes).get(model.source.split(" ")[0]).learnt.model, heldOut, own);
  const outputs = Array.from({ length: rows }, (_, row) =>
    applyLayers(model.layers, features.subarray(row * featureCount, (row + 1) * featureCount)),
  );
  const raw = outputs.map((_, row) => model.preprocessing?.validationRow(row));
  return { model, heldOut, own: [...own], outputs, raw, onnx: exportOf(run, "onnx").value.bytes };
}

test("digits: raw pixels give the best agent's labels and probabilities", async () => {
  const run = openRun("platform", 1);
  const { model, heldOut, own, outputs, onnx } = trained(run);
  const { label, probabilities } = await runOnnx(onnx, pixelFeeds(heldOut));
  expect(label.map(Number)).toEqual(own);
  expectClose(probabilities, outputs.flatMap(softmax));
  const scores = [...readAgentStates(run.world.nodes).values()].map(
    ({ learnt }) => evaluate(learnt.model, heldOut).accuracy,
  );
  expect(model.metrics.validation_accuracy).toBe(Math.max(...scores));
});

test("a table: categories, missing values, other spellings and outliers", async () => {
  const run = openOnTable("platform", { ...FAST, target: "species", types: "year:category" });
  const { model, own, outputs, raw, onnx } = trained(run);
  const { preprocessing, layers, target } = model;
  const { label, probabilities } = await runOnnx(onnx, columnFeeds(preprocessing, raw));
  expect(label).toEqual(own.map((index) => target.classes[index]));
  expectClose(probabilities, outputs.flatMap(softmax));

  // By name: bill depth and length, body mass, flipper length, island, sex, year.
  const odd = [
    [null, null, null, null, null, null, null],
    [15, 1e9, -5, 200, "BISCOE", "NA", 2008],
    [18, 40, 3500, null, "Atlantis", "Female", 1999],
  ];
  const expected = odd.flatMap((row) =>
    softmax(applyLayers(layers, preprocessing.encodeRow(row).value.features)),
  );
  expectClose((await runOnnx(onnx, columnFeeds(preprocessing, odd))).probabilities, expected);
});

test("a regression around zero in large units, with merged categories and a column named like the output", async () => {
  const lines = Array.from({ length: 400 }, (_, i) => {
    const x = ((i * 37) % 101) - 50;
    return [i % 9 === 0 ? "" : x, 1.7e9 + ((i * 13) % 47), `Städt ${i % 40}`, x * 20_000 + (i % 40)].join();
  });
  const run = openOnTable(
    "platform",
    {
      ...FAST,
      target: "profit",
    },
    { csv: ["value,time,city,profit", ...lines].join("\n") },
  );
  const { model, own, outputs, raw, onnx } = trained(run);
  const { mean, deviation } = model.target;
  expect(model.preprocessing.columns[0]).toMatchObject({ name: "city", hasOther: true });
  expect(outputs.map(([value]) => Math.fround(value))).toEqual(own);
  const { value_ } = await runOnnx(onnx, columnFeeds(model.preprocessing, raw));
  expectClose(
    value_,
    outputs.map(([value]) => mean + deviation * value),
  );
});

test("the MLflow zip holds the same model, and exporting changes nothing", () => {
  const run = openOnTable("platform", { ...FAST, target: "body_mass_g" });
  const { model, onnx } = trained(run);
  const hash = run.world.hash();
  const { bytes, fileName } = exportOf(run, "mlflow").value;
  const files = unzipSync(bytes);
  const folder = fileName.replace(".zip", "");
  expect(files[`${folder}/model.onnx`]).toEqual(onnx);
  expect(parse(new TextDecoder().decode(files[`${folder}/MLmodel`]))).toMatchObject({
    flavors: { onnx: { data: "model.onnx" } },
    metadata: { validation_r2: model.metrics.validation_r2 },
  });
  expect(exportOf(run, "mlflow").value.bytes).toEqual(bytes);
  expect(run.world.hash()).toBe(hash);
});

test("without a model there is a clear error", () => {
  expect(exportOf(openRun("rate-limiting", 1), "onnx").error).toMatch(
    /^rate-limiting has no model to export/,
  );
  expect(exportOf(openRun("platform", 1), "mlflow").error).toMatch(
    /^no running agent has trained a model yet/,
  );
});
