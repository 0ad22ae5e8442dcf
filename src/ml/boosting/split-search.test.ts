/** The trees beside a brute-force search that knows no bins, histograms or fixed point. */

import { describe, expect, it } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import {
  categoryColumn,
  frameOf,
  mixedFrame,
  NO_ROWS,
  numberColumn,
  rowsFrom,
  unsampled,
} from "#testing/testkit/boosting/frames.ts";
import type { Frame } from "../learning/index.ts";
import { fitBoosting } from "./fit.ts";
import type { Hyperparameters } from "./hyperparameters.ts";
import { type BoostedModel, LEAF, type Tree } from "./model.ts";
import { outputsOf, predictBoostedBatch, predictBoostedRows } from "./predict.ts";

interface Example {
  readonly values: readonly number[];
  readonly gradient: number;
  readonly hessian: number;
}

/** The rows as the last tree of a model sees them. */
function examplesFor(frame: Frame, model: BoostedModel, weights: readonly number[]): Example[] {
  const before = { ...model, trees: model.trees.slice(0, -model.base.length) };
  const predicted = predictBoostedRows(before, frame, rowsFrom(0, frame.rows));
  const outputs = outputsOf(model);
  const meanWeight = frame.y.reduce((sum, y) => sum + (weights[y] ?? 1), 0) / frame.rows;
  return Array.from(frame.y, (y, row) => {
    const values = frame.columns.map((column) => column.values[row] as number);
    const p = predicted[(row + 1) * outputs - 1] as number;
    if (outputs === 1) return { values, gradient: p - y, hessian: 1 };
    const weight = (weights[y] as number) / meanWeight;
    return { values, gradient: weight * (p - Number(y === outputs - 1)), hessian: weight * p * (1 - p) };
  });
}

function stepOf(examples: readonly Example[], l2: number): { step: number; score: number } {
  const gradient = examples.reduce((sum, one) => sum + one.gradient, 0);
  const hessian = examples.reduce((sum, one) => sum + one.hessian, l2);
  return { step: -gradient / hessian, score: (gradient * gradient) / hessian };
}

type Rule = (example: Example) => boolean;

function gainOf(examples: readonly Example[], goesLeft: Rule, { l2, minLeafRows }: Hyperparameters): number {
  const sides = [examples.filter(goesLeft), examples.filter((one) => !goesLeft(one))];
  if (sides.some((side) => side.length < minLeafRows)) return 0;
  return sides.reduce((sum, side) => sum + stepOf(side, l2).score, -stepOf(examples, l2).score);
}

function thresholdRules(examples: readonly Example[]): Rule[] {
  return (examples[0]?.values ?? []).flatMap((_, column) =>
    [...new Set(examples.map(({ values }) => values[column] as number))].flatMap((threshold): Rule[] => [
      ({ values }) => (values[column] as number) <= threshold,
      ({ values }) => !((values[column] as number) > threshold),
    ]),
  );
}

function ruleOf(tree: Tree, node: number): Rule {
  return ({ values }) => {
    const value = values[tree.column[node] as number] as number;
    if (Number.isNaN(value)) return tree.missingLeft[node] === 1;
    return tree.categories[node]?.includes(value) ?? value <= (tree.threshold[node] as number);
  };
}

describe("splits on numbers", () => {
  it.each([
    [0, []],
    [2, [1, 7]],
    [3, [2, 0.5, 1]],
  ])("are the best of all thresholds and missing directions with %i classes", (classes, weights) => {
    const mixed = mixedFrame(classes, 180, classes);
    const frame = { ...mixed, columns: mixed.columns.filter(({ kind }) => kind === "number") };
    const settings = unsampled({ rounds: 3, depth: 4, minLeafRows: 6, l2: 0.7, classWeights: weights });
    const model = fitBoosting(frame, rowsFrom(0, frame.rows), NO_ROWS, settings);
    const tree = model.trees.at(-1) as Tree;
    const visit = (node: number, examples: readonly Example[], depth: number): void => {
      expect(tree.rows[node]).toBe(examples.length);
      const rules = depth < settings.depth ? thresholdRules(examples) : [];
      const best = Math.max(0, ...rules.map((rule) => gainOf(examples, rule, settings)));
      if (tree.column[node] === LEAF) {
        expect(best).toBeCloseTo(0, 6);
        expect(tree.value[node]).toBeCloseTo(settings.learningRate * stepOf(examples, settings.l2).step, 6);
        return;
      }
      const goesLeft = ruleOf(tree, node);
      expect(gainOf(examples, goesLeft, settings)).toBeCloseTo(best, 6);
      const sides = [examples.filter(goesLeft), examples.filter((one) => !goesLeft(one))];
      for (const [at, side] of sides.entries()) visit((tree.left[node] as number) + at, side, depth + 1);
    };
    visit(0, examplesFor(frame, model, weights), 0);
    expect(tree.column.length).toBeGreaterThan(10);
  });

  it("can separate missing values from all others", () => {
    const values = Array.from({ length: 40 }, (_, row) => (row % 2 === 0 ? Number.NaN : row));
    const y = values.map((value) => Number(Number.isNaN(value)));
    const settings = unsampled({ rounds: 1, depth: 1, learningRate: 1, l2: 0 });
    const model = fitBoosting(frameOf([numberColumn(values)], y), rowsFrom(0, 40), NO_ROWS, settings);
    expect([Number.NaN, -1e30, 1e30].map((value) => predictOne(model, [value]))).toEqual([1, 0, 0]);
  });
});

function predictOne(model: BoostedModel, row: readonly number[]): number {
  const out = new Float64Array(1);
  predictBoostedBatch(model, Float32Array.from(row), 1, out);
  return Math.round((out[0] as number) * 1e6) / 1e6 + 0;
}

describe("splits on categories", () => {
  it.each([1, 2, 3, 4, 5])("are the best of all subsets of equally frequent categories (seed %i)", (seed) => {
    const random = createPrng("subsets", seed);
    const effects = Array.from({ length: 7 }, () => random.nextUnit());
    const groups = Array.from({ length: 140 }, (_, row) => row % 7);
    const y = groups.map((group) => (effects[group] as number) + random.nextUnit() / 10);
    const values = groups.map((group) => (group === 6 ? Number.NaN : group));
    const frame = frameOf([categoryColumn(values, 6)], y);
    const settings = unsampled({ rounds: 1, depth: 1, l2: 0 });
    const model = fitBoosting(frame, rowsFrom(0, 140), NO_ROWS, settings);
    const examples = examplesFor(frame, model, []);
    const gains = Array.from({ length: 64 }, (_, subset) =>
      gainOf(examples, ({ values: [value = 0] }) => value >= 0 && ((subset >> value) & 1) === 1, settings),
    );
    expect(gainOf(examples, ruleOf(model.trees[0] as Tree, 0), settings)).toBeCloseTo(Math.max(...gains), 6);
  });

  it("send an unseen category where missing values go", () => {
    const values = Array.from({ length: 90 }, (_, row) => [0, 40, Number.NaN][row % 3] as number);
    const y = values.map((value) => (value === 40 ? 0 : 5));
    const settings = unsampled({ rounds: 1, learningRate: 1, l2: 0 });
    const model = fitBoosting(frameOf([categoryColumn(values, 50)], y), rowsFrom(0, 90), NO_ROWS, settings);
    expect([40, Number.NaN, 8, 72, -1].map((value) => predictOne(model, [value]))).toEqual([0, 5, 5, 5, 5]);
  });

  it("do not mistake many meaningless categories for signal", () => {
    const random = createPrng("noise");
    const x = Array.from({ length: 2_000 }, () => random.nextUnit());
    const ids = x.map(() => random.nextBelow(200));
    const y = x.map((value) => value + random.nextUnit() * 2);
    const frame = frameOf([numberColumn(x), categoryColumn(ids, 200)], y);
    const model = fitBoosting(frame, rowsFrom(0, 2_000), NO_ROWS, unsampled({ rounds: 10, depth: 2 }));
    const gainOn = (column: number): number =>
      model.trees
        .flatMap((tree) => tree.gain.filter((_, node) => tree.column[node] === column))
        .reduce((sum, gain) => sum + gain, 0);
    expect(gainOn(0)).toBeGreaterThan(3 * gainOn(1));
  });
});
