// @module-tag slow

import { describe, expect, it } from "vitest";
import { aucOf } from "./auc.ts";
import { fitLinear, predictLinear, reportLines, reportOf, scoreLines, scoreOf } from "./index.ts";
import { wilson } from "./intervals.ts";
import { measure } from "./metrics.ts";

function uniform() {
  let state = 1;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

function frameOf(columns, y, classes) {
  const names = Array.from({ length: classes }, (_, k) => `class ${k}`);
  return {
    rows: y.length,
    columns: Object.entries(columns).map(([name, values]) => ({
      name,
      source: name.split(":")[0],
      kind: "number",
      values: Float32Array.from(values),
      ...(name === "kind" && { kind: "category", categories: ["p", "q", "r", "s"] }),
    })),
    target:
      classes === 1
        ? { name: "y", kind: "regression", mean: 0, deviation: 1 }
        : { name: "y", kind: "classification", classes: names },
    y: Float64Array.from(y),
  };
}

function splitOf(frame, trainRows) {
  const all = Uint32Array.from(frame.y.keys());
  return { frame, train: all.subarray(0, trainRows), heldOut: all.subarray(trainRows) };
}

/** Gaps, two correlated columns, a category and noise. One class means regression. */
function table(classes) {
  const next = uniform();
  const columns = { "a: scaled": [], b: [], "a: mixed": [], kind: [], noise: [] };
  const y = Array.from({ length: 600 }, () => {
    const [a, b, kind, noise, gap, error] = [next(), next(), Math.floor(4 * next()), next(), next(), next()];
    const row = [gap < 0.1 ? Number.NaN : 100 * a, b, a + b / 10, kind, noise];
    for (const [c, values] of Object.values(columns).entries()) values.push(row[c]);
    const signal = 3 * a - 2 * b * b + [0, 1, -1, 0.5][kind] + 2 * error;
    if (classes === 1) return 1_000 * signal;
    return classes === 2 ? Number(signal > 3.5) : Math.min(4, Math.max(0, Math.floor(signal)));
  });
  return splitOf(frameOf(columns, y, classes), 400);
}

function report(split, predict, more = {}) {
  const linear = fitLinear(split.frame, split.train);
  return reportOf({
    ...split,
    linear,
    model: "a model",
    split: "test",
    notes: [],
    operationsPerRow: 10,
    predict: predict ?? ((row, out) => predictLinear(linear, row, out)),
    ...more,
  });
}

const near = (value, digits = 3) => expect.closeTo(value, digits);
const valuesOf = ({ metrics }) =>
  Object.fromEntries(Object.entries(metrics).map(([name, { model }]) => [name, model.value]));

// Recorded from scikit-learn 1.9.1 on the same rows: mean imputation, standardising and one-hot encoding, then
// Ridge() or LogisticRegression(tol=1e-10).
describe("agrees with scikit-learn", () => {
  it("on ridge regression", () => {
    const made = report(table(1));
    expect(made.score.value).toBeCloseTo(0.820_888, 5);
    expect(made.baselines.dummy.value).toBeCloseTo(-0.000_203_34, 7);
    expect(valuesOf(made)).toEqual({ rmse: near(578.114, 2), mae: near(492.324, 2) });
  });

  it("on two imbalanced classes", () => {
    const made = report(table(2));
    expect([made.score.value, made.baselines.dummy.value]).toEqual([0.9, 0.9]);
    expect(valuesOf(made)).toEqual({
      balancedAccuracy: near(0.677_78),
      macroF1: near(0.694_75),
      auc: near(0.940_56),
      logLoss: near(0.169_16),
    });
    expect(made.confusion.flat()).toEqual([172, 8, 12, 8]);
    expect(made.classes.map(({ precision }) => precision)).toEqual([near(0.934_78), 0.5]);
  });

  it("on five classes", () => {
    const made = report(table(5));
    expect([made.score.value, made.baselines.dummy.value]).toEqual([0.53, 0.27]);
    expect(valuesOf(made)).toEqual({
      balancedAccuracy: near(0.532_51),
      macroF1: near(0.538_64),
      auc: near(0.868_71),
      logLoss: near(0.922_12),
    });
    expect(made.confusion[2]).toEqual([1, 17, 15, 16, 0]);
  });

  it("on the AUC of scores with many ties, whose interval is DeLong's", () => {
    const { frame } = table(2);
    const outputs = Float64Array.from([...frame.columns[3].values.slice(400)].flatMap((x) => [-x, x]));
    const { value, high } = aucOf({ actual: frame.y.slice(400), outputs, width: 2 }).mean;
    expect([value, high - value]).toEqual([near(0.640_556, 5), near(0.125_344, 5)]);
  });
});

describe("an interval", () => {
  it("of a share is SciPy's Wilson interval", () => {
    expect(wilson(7, 20)).toEqual({ value: 0.35, low: near(0.181_192, 5), high: near(0.567_146, 5) });
  });

  /** Each class has its number of rows, of which the model gets the first `misses` wrong. */
  function classify(sizes, misses = []) {
    const actual = sizes.flatMap((size, k) => new Array(size).fill(k));
    const predicted = sizes.flatMap((size, k) =>
      Array.from({ length: size }, (_, at) => (at < (misses[k] ?? 0) ? (k + 1) % sizes.length : k)),
    );
    const outputs = predicted.flatMap((one) =>
      sizes.map((_, k) => (k === one ? 0.9 : 0.1 / (sizes.length - 1))),
    );
    return measure({
      actual: Float64Array.from(actual),
      outputs: Float64Array.from(outputs),
      width: sizes.length,
    });
  }

  it.each([[[24, 24]], [[16, 16, 16]]])(
    "of perfectly classified rows %j is like that of accuracy",
    (sizes) => {
      const { score, others } = classify(sizes);
      const perfect = { value: 1, low: near(0.926), high: 1 };
      expect([score, others.balancedAccuracy, others.macroF1]).toEqual([perfect, perfect, perfect]);
      expect(others.auc).toEqual({ value: 1, low: near(0.93, 1.5), high: 1 });
      expect(others.logLoss.high).toBeGreaterThan(classify(sizes, [3]).others.logLoss.value);
    },
  );

  it("of balanced accuracy is as uncertain as the recall of a rare class", () => {
    expect(classify([5, 500]).others.balancedAccuracy.low).toBeCloseTo((1 + wilson(5, 5).low) / 2, 6);
  });

  it.each([
    [[24, 24], 0.97],
    [[8, 40], 0.95],
    [[16, 16, 16], 0.93],
  ])("covers the true scores of classes %j with a recall of %d", (sizes, recall) => {
    const next = uniform();
    const truth = classify(
      sizes.map((size) => 100 * size),
      sizes.map((size) => Math.round(100 * size * (1 - recall))),
    ).others;
    const drawMisses = (size) => Array.from({ length: size }, next).filter((one) => one > recall).length;
    const samples = Array.from({ length: 60 }, () => classify(sizes, sizes.map(drawMisses)).others);
    for (const [name, { value }] of Object.entries(truth)) {
      const covering = samples.filter((one) => one[name].low <= value && value <= one[name].high);
      expect(covering.length / samples.length, name).toBeGreaterThanOrEqual(0.9);
    }
  });

  it("of the lead has a width where the model and the baseline agree on every row", () => {
    const unseen = wilson(0, 200).high;
    expect(report(table(2)).lead.linear).toEqual({ value: 0, low: -unseen, high: unseen });
  });

  it.each([300, 20_000])("of a mean over %i rows is as wide as theory says", (rows) => {
    const y = Array.from({ length: rows + 10 }, uniform());
    const { low, high } = report(splitOf(frameOf({ x: y }, y, 1), 10), (_, out) => out.fill(0)).metrics.mae
      .model;
    expect((high - low) / (2 * 1.96 * Math.sqrt(1 / 12 / rows))).toBeCloseTo(1, 0.5);
  });
});

describe("the verdict", () => {
  it("calls a harmful model worse than the dummy, with a negative R²", () => {
    const made = report(table(1), (_, out) => out.fill(-5_000));
    expect(made.score.high).toBeLessThan(-10);
    expect(made.verdict).toEqual({
      tone: "bad",
      text: "The model is worse than always predicting the mean.",
    });
    expect(scoreLines(made)[0]).toMatch(/^R² -\d+\.\d{3} \(.* to .*\) for a model on 200 test rows$/);
  });

  it("does not take the majority's share for success", () => {
    expect(report(table(2), (_, out) => out.set([0.9, 0.1])).verdict).toEqual({
      tone: "bad",
      text: 'The model is not clearly better than always predicting "class 0", and it finds none of the 20 rows of "class 1".',
    });
  });

  it("is good only for a model that beats the linear one", () => {
    const x = Array.from({ length: 400 }, uniform()).map(Math.fround);
    const curve = (value) => value * value * value * value;
    const split = splitOf(frameOf({ x }, x.map(curve), 1), 200);
    const toneOf = (predict) =>
      report(split, predict && (([value], out) => out.fill(predict(value)))).verdict.tone;
    expect([curve, undefined, (value) => 0.1 + value / 5].map(toneOf)).toEqual([
      "good",
      "neutral",
      "warning",
    ]);
  });

  it("suspects a leak when one column gives a perfect score", () => {
    const { frame } = table(1);
    const leaky = frameOf({ b: frame.columns[1].values, copy: frame.y }, frame.y, 1);
    expect(report(splitOf(leaky, 400), ([, copy], out) => out.fill(copy)).verdict).toEqual({
      tone: "warning",
      text: expect.stringContaining('nearly perfect from "copy" alone'),
    });
  });

  it("admits that a few rows say nothing", () => {
    expect(report(splitOf(table(5).frame, 598)).verdict.text).toMatch(/^2 test rows are too few/);
  });
});

describe("feature importance", () => {
  it("shuffles the parts of a column together, and finds noise useless", () => {
    const { importance } = report(table(1), undefined, { hasProbabilities: false });
    expect(importance.map(({ column }) => column)).toEqual([
      "a",
      expect.any(String),
      expect.any(String),
      "noise",
    ]);
    // Shuffling adds twice the variance that the column explains: 2 × 0.75 of about 1.9.
    expect(importance[0].value).toBeCloseTo(0.8, 0.5);
    expect(importance[3].value).toBeCloseTo(0, 2);
  });

  it("asks a slow model less often, and one that is too slow not at all", () => {
    const callsAt = (operationsPerRow) => {
      let calls = 0;
      const { notes } = report(table(1), (row, out) => out.fill(row[1] + ++calls), { operationsPerRow });
      return [calls - 200, notes.length];
    };
    expect(callsAt(1e6)[0]).toBeLessThanOrEqual(5 * 50);
    expect(callsAt(1e9)).toEqual([0, 1]);
  });
});

describe("the linear model", () => {
  it("survives JSON, an outlier, a gap and an unknown category", () => {
    const { frame, train } = table(1);
    const model = fitLinear(frame, train);
    expect(JSON.parse(JSON.stringify(model))).toEqual(model);
    const out = new Float64Array(1);
    for (const kind of [9, Number.NaN]) {
      predictLinear(model, [1e30, Number.NaN, -1e30, kind, Number.POSITIVE_INFINITY], out);
      expect(Math.abs(out[0])).toBeLessThan(10_000);
    }
  });

  it("samples a table that is too large, and still learns it", () => {
    const next = uniform();
    const x = Array.from({ length: 210_000 }, next);
    const { frame, train, heldOut } = splitOf(frameOf({ x }, x, 1), 209_000);
    const model = fitLinear(frame, train);
    expect(model.rows).toBe(200_000);
    expect(scoreOf(frame, heldOut, (row, out) => predictLinear(model, row, out))).toBeCloseTo(1, 6);
  });
});

it.each([1, 2, 100])("reports plain JSON on useless columns and %i classes, some without rows", (classes) => {
  const y = Array.from({ length: 60 }, (_, row) => (classes === 1 ? 1e15 : (row * row) % classes));
  const columns = {
    "two\nlines": y.map(() => 3),
    empty: y.map(() => Number.NaN),
    kind: y.map(() => Number.NaN),
  };
  const made = report(splitOf(frameOf(columns, y, classes), 30));
  expect(JSON.parse(JSON.stringify(made))).toEqual(made);
  expect(made.importance.map(({ value }) => value)).toEqual([0, 0, 0]);
  expect(reportLines(made).join(" ")).not.toMatch(/NaN|Infinity|undefined|\n/);
});
