// @module-tag slow
// The ONNX export in ONNX Runtime and the served model, against what `predict` prints for the model file.

import { Tensor } from "onnxruntime-web";
import Papa from "papaparse";
import { expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { nextIndex } from "#beam/numeric/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { taskOf } from "#mabeam/platform/index.ts";
import { predictBoostedBatch } from "#ml/boosting/index.ts";
import { pixelFeeds, runOnnx } from "#testing/testkit/onnx-oracle.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { exportOf } from "#worker/run-export.ts";
import { modelFileOf } from "./model-file/of-run.ts";
import { predictCsv } from "./model-file/predict-csv.ts";
import { readBoosting, readPhase } from "./readings.ts";

const QUICK = {
  nodes: 1,
  agentsPerNode: 1,
  tuningTrials: 0,
  levelMs: 0,
  patience: 0,
  boostingRounds: 12,
  treeDepth: 4,
  minLeafRows: 3,
};
const HEADER = ["size", "city", "floor", "code"];

/** `code` has more categories than one column of a frame lists. */
function rowsOf(count: number, codes: number): string[][] {
  const source = createPrng("rows", count);
  const cell = (values: number, write: (n: number) => string) =>
    nextIndex(source, 12) === 0 ? "" : write(nextIndex(source, values));
  return Array.from({ length: count }, (_, row) => [
    cell(60, (n) => `${n / 10}`),
    cell(20, (n) => `Old ${String.fromCharCode(65 + n)}town`),
    cell(6, (n) => `${n}`),
    row % 20 === 0 ? "" : `k${row % codes}x`,
  ]);
}

function csvOf(rows, targetOf): string {
  const signalOf = ([size, city, floor, code]: string[]) =>
    40 * Number(size || 7) +
    90 * ((city.charCodeAt(4) || 1) % 3) -
    70 * (Number(floor) % 2) +
    60 * (Number(code.slice(1, -1)) % 2);
  return Papa.unparse([[...HEADER, "y"], ...rows.map((row) => [...row, targetOf(signalOf(row))])]);
}

const TARGETS = {
  "a value that is never negative": (value) => 1_000 * Math.max(0, value - 250),
  "two classes": (value) => (value > 220 ? "high" : "low"),
  "several classes": (value) => `band ${Math.floor(Math.abs(value) / 150)}`,
};

function advance(run, seconds: number) {
  run.advance(run.world.nowUs + seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return run.world.scenario.summarize(run.world.nodes, run.world);
}

function finished(run) {
  for (let step = 0; step < 30 && readPhase(run.world.nodes) !== "done"; step++) advance(run, 0.5);
  return run;
}

function predicted(file, header, rows): Record<string, string>[] {
  const prediction = predictCsv(file);
  const start = prediction.push(new TextEncoder().encode(Papa.unparse([header, ...rows]))).value;
  return Papa.parse(start + prediction.end().value.text, { header: true, skipEmptyLines: true }).data;
}

/** Each threshold of `size` and its neighbours, and cells in other spellings or that training never saw. */
function hardRows({ model, schema }, rows): string[][] {
  const size = schema.columns.findIndex(({ name }) => name === "size");
  const thresholds = (model.trees ?? []).flatMap((tree) =>
    tree.threshold.filter((_, node) => tree.column[node] === size),
  );
  const sizes = [...new Set<number>(thresholds)].flatMap((one) => [one, one * (1 + 1e-9), one * (1 + 2e-7)]);
  return [
    ...[...sizes, -1e60, 1e60].map((one, i) => rows[i].with(0, one.toPrecision(17))),
    ...rows
      .slice(0, 40)
      .map(([own, city, floor, code]) => [own, `  ${city.toUpperCase()} `, floor, ` ${code.toUpperCase()}`]),
    ...rows.slice(0, 40).map(([own], i) => [own, "Atlantis", "99", ["new", "n/a"][i % 2]]),
  ];
}

const CASES = Object.keys(TARGETS).flatMap((target) => [
  ["boosted-trees", target],
  ["linear", target],
]);

test.each(CASES)("ONNX predicts as `predict` does with %s for %s", async (kind, target) => {
  const isLinear = kind === "linear";
  const rows = isLinear || target !== "two classes" ? rowsOf(400, 9) : rowsOf(1_800, 290);
  const settings = isLinear ? { linearFallback: true, boostingRounds: 1 } : {};
  const given = { ...QUICK, ...settings, target: "y", types: "size:number,floor:category,code:category" };
  const run = openOnTable("boosting", given, { csv: csvOf(rows, TARGETS[target]) });
  expect(exportOf(run, "onnx").ok).toBe(false);
  const file = modelFileOf(finished(run).world.nodes).value;
  expect(file.model.kind).toBe(kind);
  const asked = [...rows.slice(0, 400), ...hardRows(file, rows)];
  const feeds = HEADER.map((name, i) => {
    const cells = asked.map((row) => row[i]);
    const isText = name === "city" || name === "code";
    return [name, isText ? new Tensor("string", cells) : new Tensor("float64", cells.map(Number.parseFloat))];
  });
  const { label, probabilities, value } = await runOnnx(
    exportOf(run, "onnx").value.bytes,
    Object.fromEntries(feeds),
  );
  const expected = predicted(file, HEADER, asked);
  const { classes } = file.output;
  if (classes) expect(label).toEqual(expected.map(({ prediction }) => prediction));
  else expect(value).toContain(0);
  const names = classes?.map((name) => `probability_${name}`) ?? ["prediction"];
  const numbers = expected.flatMap((row) => names.map((name) => Number(row[name])));
  const errors = numbers.map((one, i) => Math.abs((probabilities ?? value)[i] - one) / Math.max(1, one));
  expect(Math.max(...errors)).toBeLessThan(1e-7);
});

test("a table's typed row gets the trees' answer, and a bad copy of them is rolled back", () => {
  const header = ["day", "area", "city"];
  const rows = rowsOf(300, 2).map(([size, city], row) => {
    const day = new Date(Date.UTC(2024, 0, 1 + ((11 * row) % 200)));
    const price = day.getUTCDay() % 6 === 0 ? 0 : 100 + 30 * Number(size || 9);
    return [day.toISOString().slice(0, 10), size && `${size} m2`, city, price];
  });
  const given = { ...QUICK, with: "boosting+serving", target: "price", refit: false, canaryRequests: 20 };
  const csv = Papa.unparse([[...header, "price"], ...rows]);
  // The sequential test needs hundreds of answers to promote each version.
  const load = { requestsPerSecond: 60, canaryTest: "threshold" };
  const run = openOnTable("platform", { ...given, ...load, levelMs: 20 }, { csv });
  const { serving } = advance(finished(run), 4);
  expect(serving.versions.length).toBeGreaterThan(1);
  expect(serving.source).toBe(`boosting (12 trees, ${readBoosting(run.world.nodes).tested.fingerprint})`);
  const ask = (cells) => {
    const request = JSON.stringify(Object.fromEntries(header.map((name, i) => [name, cells[i]])));
    giveInput(run.world, { target: "network", kind: "infer", request });
    return advance(run, 0.2).serving.responses.at(-1).body;
  };
  const asked = [
    ["2024-08-03", "2.5 m2", "old atown"],
    ["5 Aug 2024", null, "Atlantis"],
    [20240806, 1.5, null],
  ];
  const expected = predicted(modelFileOf(run.world.nodes).value, header, asked);
  const answers = asked.map(ask);
  for (const [i, { outputs }] of answers.entries())
    expect(outputs[0].data).toEqual([Number(Number(expected[i].prediction).toPrecision(7))]);
  expect(answers[1].parameters.warning).toBe('training never saw "Atlantis" in "city"');
  expect(ask(["soon", 1, null]).error).toContain('"day" needs a date');
  giveInput(run.world, { target: "network", kind: "deploy_model", flaw: "bad" });
  expect(advance(run, 3).serving).toMatchObject({ stable: serving.stable, rollbacks: serving.rollbacks + 1 });
});

test("the trees of the digits are served and exported", async () => {
  const given = {
    ...QUICK,
    with: "serving",
    boostingRounds: 2,
    treeDepth: 3,
    refit: false,
    canaryRequests: 10,
  };
  const run = finished(openRun("boosting", 1, optionsFor("boosting", 1, given)));
  expect(advance(run, 3).serving.source).toMatch(/^boosting \(20 trees/);
  const { heldOut } = taskOf(run.world.nodes[0]);
  const { model } = readBoosting(run.world.nodes).tested;
  const out = new Float64Array(10);
  const digits = Array.from(heldOut.labels, (_, row) => {
    predictBoostedBatch(model, heldOut.features.subarray(64 * row, 64 * (row + 1)), 1, out);
    return out.indexOf(Math.max(...out));
  });
  const { label } = await runOnnx(exportOf(run, "onnx").value.bytes, pixelFeeds(heldOut));
  expect(label.map(Number)).toEqual(digits);
  const request = JSON.stringify(Array.from(heldOut.features.subarray(0, 64), (pixel) => 16 * pixel));
  giveInput(run.world, { target: "network", kind: "infer", request });
  expect(advance(run, 0.2).serving.responses.at(-1).body.outputs[0].data).toEqual([digits[0]]);
});
