import { describe, expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { digitsOf } from "#ml/learning/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { measure, REDUCTIONS, SCALERS } from "./pipeline.ts";
import { fitFeatureSelection, fitPca } from "./preprocessing.ts";
import { countTestRows, sampleOf, splitsOf } from "./splits.ts";

const digits = digitsOf(optionsFor("automl", 1).resources);
const splits = splitsOf(digits.train, digits.heldOut);
const sample = sampleOf(splits.train, 400, createPrng("sample"));

const SETTINGS = {
  ridge: { alpha: 1 },
  extra_trees: { trees: 12, depth: 9 },
  neural_network: { hidden: 16, rate: 0.03, epochs: 12 },
  knn: { k: 3 },
  naive_bayes: { smoothing: 0.1 },
  boosting: { trees: 100, depth: 4, rate: 0.2 },
};

function pipelineOf(family, more = {}) {
  return {
    scaler: "none",
    reduction: "none",
    keepPercent: 50,
    family,
    hyperparameters: SETTINGS[family],
    ...more,
  };
}

function regression(rows, targetOf) {
  const source = createPrng("rows", rows);
  const features = Float32Array.from({ length: 3 * rows }, () => source.nextUint32() / 2 ** 31 - 1);
  const targets = Float32Array.from({ length: rows }, (_, row) => targetOf(features.subarray(3 * row)));
  const labels = new Uint8Array(rows);
  return {
    rows,
    featureCount: 3,
    classCount: 1,
    features,
    labels,
    targets,
    target: { kind: "regression" },
    isTest: labels,
  };
}

test("the held-out digits are halved", () => {
  expect(Object.values(splits).map((rows) => [rows.rows, countTestRows(rows)])).toEqual([
    [1_197, 0],
    [300, 0],
    [300, 300],
  ]);
});

describe.each(Object.keys(SETTINGS))("%s", (family) => {
  test("classifies the digits", () => {
    expect(measure(pipelineOf(family), sample, splits.validation).score).toBeGreaterThan(0.85);
  });

  test("copes with constant columns and a single row", () => {
    const blank = { ...sampleOf(sample, 1, createPrng("row")), features: new Float32Array(64) };
    for (const [i, scaler] of SCALERS.entries())
      expect(
        measure(pipelineOf(family, { scaler, reduction: REDUCTIONS[i] }), blank, blank).score,
      ).toBeGreaterThanOrEqual(0);
  });
});

test("ridge fits a line exactly, and only the other families fit a curve", () => {
  const scoreOn = (targetOf, family) =>
    measure(pipelineOf(family), regression(600, targetOf), regression(100, targetOf)).score;
  expect(scoreOn(([a, b]) => 2 * a - b + 1, "ridge")).toBeGreaterThan(0.999);
  const curve = ([a]) => 3 * a * a;
  expect(scoreOn(curve, "ridge")).toBeLessThan(0.1);
  for (const family of ["knn", "extra_trees", "neural_network", "boosting"])
    expect(scoreOn(curve, family), family).toBeGreaterThan(0.85);
});

test("feature selection keeps the informative column, and PCA the widest", () => {
  const data = regression(300, ([, b]) => b);
  expect(fitFeatureSelection(data, 1)(data).features).toEqual(data.targets);
  const stretched = { ...data, features: data.features.map((x, at) => (at % 3 === 1 ? 10 * x : x)) };
  const [first, second] = fitPca(stretched, 1)(stretched).features;
  expect(Math.abs(first - second)).toBeCloseTo(10 * Math.abs(data.targets[0] - data.targets[1]), 1);
});
