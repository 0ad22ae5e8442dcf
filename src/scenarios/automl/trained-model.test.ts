// @module-tag slow
// Every family and preprocessing step in ONNX Runtime and as a replica runs it, against the pipeline's own predictions.

import { expect, test } from "vitest";
import { writeOnnx } from "#analysis/exports/onnx.ts";
import { applyLayers, takeRows } from "#ml/learning/index.ts";
import { readTableTask } from "#ml/tables/index.ts";
import { columnFeeds, expectClose, PENGUINS, pixelFeeds, runOnnx } from "#testing/testkit/onnx-oracle.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { exportOf } from "#worker/run-export.ts";
import { decide } from "./model/families/family.ts";
import { FAMILIES, fitPipeline, REDUCTIONS, SCALERS } from "./model/pipeline.ts";
import { getSplit, splitsOf } from "./model/splits.ts";
import { summarizeSearch } from "./readings.ts";

const CSV = new TextEncoder().encode(PENGUINS);
const CASES = Object.entries(FAMILIES).flatMap(([family, { isClassifierOnly }]) =>
  ["species", ...(isClassifierOnly ? [] : ["body_mass_g"])].map((column) => [family, column]),
);

test.each(CASES)("%s predicts the same %s after every scaler and reduction", async (family, column) => {
  const { train, heldOut, preprocessing } = readTableTask(CSV, {
    target: column,
    types: "",
    decimal: "auto",
    splitSeed: 1,
  }).value;
  const { target } = train;
  const { grid, classScores } = FAMILIES[family];
  const hyperparameters = Object.fromEntries(Object.entries(grid).map(([name, values]) => [name, values[2]]));
  const feeds = columnFeeds(
    preprocessing,
    Array.from(heldOut.labels, (_, row) => preprocessing.validationRow(row)),
  );
  for (const scaler of SCALERS)
    for (const reduction of REDUCTIONS) {
      const pipeline = { scaler, reduction, keepPercent: 75, family, hyperparameters };
      const { values, layers } = fitPipeline(pipeline, splitsOf(train, heldOut).train, heldOut);
      const inferred = Array.from(heldOut.labels, (_, row) =>
        decide(train, Float64Array.from(applyLayers(layers(), takeRows(heldOut, [row]).features))),
      );
      expectClose(inferred, Array.from(values));
      const onnx = writeOnnx(
        { source: "", layers: layers(), classScores, preprocessing, target, metrics: {} },
        {},
      );
      const { label, value, probabilities } = await runOnnx(onnx, feeds);
      if (target.kind === "regression") {
        expectClose(
          value,
          Array.from(values, (one) => target.mean + one * target.deviation),
        );
        continue;
      }
      expect(label, `${scaler}, ${reduction}`).toEqual(Array.from(values, (index) => target.classes[index]));
      if (family === "ridge") expect(probabilities).toBeUndefined();
      else expect(probabilities[0] + probabilities[1] + probabilities[2]).toBeCloseTo(1, 5);
    }
});

test("the export of a search of the digits reaches the search's test score", async () => {
  const run = openRun("automl", 1);
  expect(exportOf(run, "onnx").error).toMatch(/has not trained a pipeline yet/);
  run.advance(12_000_000, Number.POSITIVE_INFINITY);
  const rows = getSplit(run.world.nodes[0], "test");
  const { label } = await runOnnx(exportOf(run, "onnx").value.bytes, pixelFeeds(rows));
  const correct = label.filter((digit, row) => Number(digit) === rows.labels[row]).length;
  expect(correct / rows.rows).toBe(summarizeSearch(run.world.nodes).testScore);
});
