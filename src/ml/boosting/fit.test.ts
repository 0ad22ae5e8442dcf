/** Whole fits: early stopping, class weights, scales, odd tables and bad settings. */

import { describe, expect, it } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import {
  frameOf,
  mixedFrame,
  NO_ROWS,
  numberColumn,
  rowsFrom,
  unsampled,
} from "#testing/testkit/boosting/frames.ts";
import type { Frame } from "../learning/index.ts";
import { binEdges } from "./binning.ts";
import { fitBoosting } from "./fit.ts";
import { DEFAULT_HYPERPARAMETERS } from "./hyperparameters.ts";
import { meanLoss } from "./loss.ts";
import type { BoostedModel } from "./model.ts";
import { outputsOf, predictBoostedRows } from "./predict.ts";
import { ShardWorkspace } from "./shard.ts";
import { prepareTraining } from "./training.ts";

const TRAIN = rowsFrom(0, 400);
const VALIDATION = rowsFrom(400, 700);

function lossOf(model: BoostedModel, frame: Frame): number {
  const predicted = predictBoostedRows(model, frame, VALIDATION);
  const outputs = outputsOf(model);
  const losses = Array.from(frame.y.subarray(400), (y, i) =>
    outputs === 1 ? ((predicted[i] as number) - y) ** 2 : -Math.log(predicted[i * outputs + y] as number),
  );
  const mean = losses.reduce((sum, loss) => sum + loss, 0) / losses.length;
  return outputs === 1 ? Math.sqrt(mean) : mean;
}

describe("a fit", () => {
  it.each([0, 2, 4])("keeps the round whose predictions have the lowest loss (%i classes)", (classes) => {
    const frame = mixedFrame(3, 700, classes);
    const settings = { ...DEFAULT_HYPERPARAMETERS, rounds: 30, learningRate: 0.6, patience: 0 };
    const whole = fitBoosting(frame, TRAIN, VALIDATION, settings);
    const cutAt = (rounds: number) => ({ ...whole, trees: whole.trees.slice(0, rounds * whole.base.length) });
    const losses = Array.from({ length: 30 }, (_, round) => lossOf(cutAt(round + 1), frame));
    const best = losses.indexOf(Math.min(...losses)) + 1;
    expect(best).toBeLessThan(30);
    expect(fitBoosting(frame, TRAIN, VALIDATION, { ...settings, patience: 15 })).toEqual(cutAt(best));
    const training = prepareTraining(frame, TRAIN, settings);
    const sums = new ShardWorkspace(training, NO_ROWS, VALIDATION).validationLoss(whole.trees);
    expect(meanLoss(training, sums)).toBeCloseTo(losses[29] as number, 6);
  });

  it.each([
    [1e-9, 0],
    [1e15, 0],
    [1, 1e12],
  ])("is as good on a target times %d plus %d", (scale, offset) => {
    const frame = mixedFrame(4, 700, 0);
    // Multiples of 2⁻¹⁰ survive the offset.
    frame.y.set(frame.y.map((y) => Math.round(y * 1_024) / 1_024));
    const scaled = { ...frame, y: frame.y.map((y) => y * scale + offset) };
    const [plain = 0, other = 0] = [frame, scaled].map((one) =>
      lossOf(fitBoosting(one, TRAIN, VALIDATION, unsampled({ rounds: 30, depth: 4 })), one),
    );
    expect(plain).toBeLessThan(0.7);
    expect(other / scale).toBeCloseTo(plain, 2);
  });

  it("finds a rare class only with balanced weights", () => {
    const x = Array.from({ length: 2_000 }, (_, row) => row % 10);
    const y = x.map((value, row) => Number(value === 9 && row % 50 === 9));
    const frame = frameOf([numberColumn(x)], y, 2);
    const [none, balanced] = (["none", "balanced"] as const).map((classWeights) => {
      const model = fitBoosting(frame, rowsFrom(0, 2_000), NO_ROWS, unsampled({ rounds: 60, classWeights }));
      return predictBoostedRows(model, frame, Uint32Array.of(9))[1];
    });
    expect(none).toBeCloseTo(0.2, 1);
    expect(balanced).toBeCloseTo((40 * 49) / (40 * 49 + 160), 1);
  });

  it.each([
    ["one row", frameOf([numberColumn([1])], [3]), [3]],
    ["a constant target", frameOf([numberColumn([1, 2])], [-4, -4]), [-4]],
    ["no column", frameOf([], [1, 3]), [2]],
    ["a class without rows", frameOf([numberColumn([1, 1])], [0, 2], 3), [0.5, 0, 0.5]],
    ["one class of two", frameOf([numberColumn([1, 2])], [1, 1], 2), [0, 1]],
  ])("predicts the mean for %s", (_, frame, expected) => {
    const settings = unsampled({ rounds: 50, minLeafRows: 1, l2: 0, learningRate: 1 });
    const model = fitBoosting(frame, rowsFrom(0, frame.rows), NO_ROWS, settings);
    expect(JSON.parse(JSON.stringify(model))).toEqual(model);
    expect([...predictBoostedRows(model, frame, Uint32Array.of(0))]).toEqual(
      expected.map((value) => expect.closeTo(value, 2)),
    );
  });

  it.each([
    [{ depth: 13 }, "depth is a whole number from 1 to 12"],
    [{ learningRate: Number.NaN }, "learningRate is above 0"],
    [{ classWeights: [1] }, "one class weight for each class"],
    [{ classWeights: [0, 0] }, "a weight above 0"],
  ])("refuses %o", (changes, message) => {
    expect(() => fitBoosting(mixedFrame(1, 400, 2), TRAIN, NO_ROWS, unsampled(changes))).toThrow(message);
  });
});

describe("bin edges", () => {
  const edgesOf = (values: readonly number[], limit: number): number[] => [
    ...binEdges(Float32Array.from(values), rowsFrom(0, values.length), limit).subarray(0, -1),
  ];

  it("separate neighbouring floats, and the largest ones", () => {
    expect(edgesOf([1, 1 + 2 ** -23, 1 + 2 ** -22], 255)).toEqual([1, 1 + 2 ** -23]);
    expect(edgesOf([-3e38, -0, 0, 3e38], 255)).toEqual([-1.5e38, 1.5e38].map(Math.fround));
  });

  it("share the bins evenly among the values that a frequent one leaves", () => {
    const random = createPrng("edges");
    const spread = Array.from({ length: 2_000 }, () => random.nextUnit() * 2 - 1);
    const edges = edgesOf([...spread, ...new Array<number>(20_000).fill(5)], 21);
    expect(edges.map((edge) => spread.filter((value) => value <= edge).length)).toEqual(
      Array.from({ length: 20 }, (_, bin) => 100 * (bin + 1)),
    );
  });
});
