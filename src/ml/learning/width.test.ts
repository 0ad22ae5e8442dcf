import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { startBatches } from "./batches.ts";
import { digitsOf } from "./digits-module.ts";
import { evaluate } from "./evaluation.ts";
import { DIGITS_SHAPE, initModel, packModel } from "./model.ts";
import { layersOf } from "./trained-model.ts";
import { trainSteps } from "./training.ts";
import { averageWithPeer, resized, weightsAtWidth, withWeights } from "./width.ts";

const { train, heldOut } = digitsOf({ digits: readFileSync(new URL("./data/digits.bin", import.meta.url)) });
const source = createPrng("width");
const cursor = startBatches(train.rows, source);
const OPTIONS = { optimiser: "adam", learningRate: 0.2, momentum: 0.9, batchSize: 16, cursor } as const;
const initial = packModel(initModel(DIGITS_SHAPE, source));
const { model } = trainSteps(initial, train, { ...OPTIONS, steps: 200 }, source);
const score = evaluate(model, heldOut);

test("growing keeps the outputs, and gives the same units whether in one step or two", () => {
  const wide = resized(model, 64, train).model;
  expect(evaluate(wide, heldOut)).toEqual(score);
  expect(resized(resized(model, 41, train).model, 64, train).model).toEqual(wide);
});

test("serving and exports, which know only the initial shape, get the layers of the weights' width", () => {
  const wide = resized(model, 64, train).model;
  expect(layersOf(DIGITS_SHAPE, wide.weights).map(({ biases }) => biases.length)).toEqual([64, 10]);
});

test("the new units learn", () => {
  const narrow = resized(model, 4, train).model;
  const wide = trainSteps(narrow, train, { ...OPTIONS, steps: 100, hiddenUnits: 32 }, source).model;
  const without = trainSteps(narrow, train, { ...OPTIONS, steps: 100 }, source).model;
  expect(evaluate(wide, train).loss).toBeLessThan(0.8 * evaluate(without, train).loss);
});

test("shrinking keeps far more of the accuracy than cutting the units off", () => {
  const cut = withWeights(model, weightsAtWidth(model.shape, model.weights, 16));
  const { accuracy } = evaluate(resized(model, 16, train).model, heldOut);
  expect(accuracy).toBeGreaterThan(score.accuracy - 0.08);
  expect(accuracy).toBeGreaterThan(evaluate(cut, heldOut).accuracy + 0.1);
});

test("averaging with a peer that has not changed its width yet loses nothing", () => {
  const wide = resized(model, 64, train).model;
  expect(averageWithPeer(wide, model.weights)).toEqual(wide);
  const narrow = resized(model, 16, train).model;
  expect(averageWithPeer(narrow, model.weights)).toBe(narrow);
  expect(evaluate(averageWithPeer(model, narrow.weights), heldOut).accuracy).toBeGreaterThan(
    evaluate(narrow, heldOut).accuracy,
  );
});
