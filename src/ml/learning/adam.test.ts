import { expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { pushOf } from "./gradient.ts";
import { initModel, packModel } from "./model.ts";
import { trainOnRows } from "./training.ts";

const source = createPrng("adam");
const model = initModel({ inputs: 3, hidden: 5, outputs: 2 }, source);
const features = Float32Array.from({ length: 12 }, () => source.nextUnit() - 0.3);
const dataset = { rows: 4, featureCount: 3, classCount: 2, features, labels: Uint8Array.of(0, 1, 1, 0) };
const rows = Uint32Array.of(0, 1, 2, 3);
const ADAM = { optimiser: "adam", learningRate: 0.2, momentum: 0.9, batchSize: 4 } as const;

test.each([0.9, 0])("with momentum %d it takes the paper's steps, also from a stored model", (momentum) => {
  const weights = Float32Array.from(model.weights);
  const [means, squares] = [weights.map(() => 0), weights.map(() => 0)];
  let trained = packModel(model);
  for (let step = 1; step <= 5; step++) {
    const { change } = pushOf({ shape: model.shape, weights }, dataset, rows, 1);
    for (const [i, descent] of change.entries()) {
      means[i] = momentum * means[i] - (1 - momentum) * descent;
      squares[i] = 0.99 * squares[i] + 0.01 * descent ** 2;
      const root = Math.sqrt(squares[i] / (1 - 0.99 ** step));
      weights[i] -= (0.01 * (means[i] / (1 - momentum ** step))) / (root + 1e-8);
    }
    trained = trainOnRows(trained, dataset, rows, { ...ADAM, momentum }).model;
  }
  expect(trained.adam.steps).toBe(5);
  for (const [i, weight] of weights.entries()) expect(trained.weights[i]).toBeCloseTo(weight, 5);
});

test.each([
  ["sgd", "adam"],
  ["adam", "sgd"],
] as const)("after %s, %s starts without its momentum", (first, second) => {
  const before = trainOnRows(model, dataset, rows, { ...ADAM, optimiser: first }).model;
  const fresh = { ...model, weights: before.weights };
  const options = { ...ADAM, optimiser: second };
  expect(trainOnRows(before, dataset, rows, options)).toEqual(trainOnRows(fresh, dataset, rows, options));
});

test("a gradient whose square single precision cannot hold counts as a divergence", () => {
  const huge = { ...dataset, features: features.map((value) => value * 1e30) };
  expect(trainOnRows(model, huge, rows, ADAM)).toMatchObject({ diverged: true, model });
});
