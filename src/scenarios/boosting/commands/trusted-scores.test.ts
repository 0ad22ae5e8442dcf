// @module-tag slow
/** `train` and `predict` on the generated tables in recorded/, whose right answers are known. openpyxl wrote sales.xlsx. */

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Tensor } from "onnxruntime-web";
import { afterAll, describe, expect, it } from "vitest";
import { csvOf } from "#testing/testkit/csv-tables.ts";
import { runOnnx } from "#testing/testkit/onnx-oracle.ts";
import { runCommand } from "#testing/testkit/released.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-scores-"));
cpSync(new URL("recorded", import.meta.url), folder, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));

const QUICK = "--set nodes=1,tuningTrials=0,treeDepth=4,treeLearningRate=0.3,boostingRounds=20";
const cli = (command: string) => runCommand(folder, command.split(" "));
const trained = async (options: string) => JSON.parse((await cli(`train ${options} ${QUICK} --json`)).stdout);
const cellsOf = (csv: string): string[][] =>
  csv
    .trim()
    .split(/\r?\n/)
    .slice(1)
    .map((line) => line.split(","));

describe("splits", { timeout: 60_000 }, () => {
  it("says that a model of a random walk fails on later rows, by default and in a split by time", async () => {
    const { stdout } = await cli(`train random-walk.csv --target price --out walk.json ${QUICK}`);
    expect((await cli("predict walk.json random-walk.csv")).stderr).toContain(
      "when it was trained: On the latest rows by day the model does not clearly beat a constant",
    );
    expect(stdout).toMatch(/^R² 0\.9\d+ on the test rows.*, -\d+\.\d+ on the latest rows by day\n/);
    expect(stdout).toMatch(/does not clearly beat a constant.*--split time:day/s);
    const { split, test, report } = await trained("random-walk.csv --target price --split time:day");
    expect([split, test < 0, report.verdict.tone]).toEqual(["time:day", true, "bad"]);
  });

  it("finds that random labels are not learnt for new patients, although their identifier is ignored", async () => {
    const { test, report } = await trained("visits.csv --target ill --types patient_id:ignore");
    expect([test > 0.8, report.verdict.tone]).toEqual([true, "bad"]);
    expect(report.otherSplits).toMatchObject([{ kind: "group", column: "patient_id", outcome: "fails" }]);
    expect(report.otherSplits[0].score.value).toBeCloseTo(0.5, 0.5);
    const grouped = (await trained("visits.csv --target ill --split group:patient_id")).report;
    expect(grouped.verdict.tone).toBe("bad");
    // As many independent rows would give at most 0.23.
    expect(grouped.score.high - grouped.score.low).toBeGreaterThan(0.3);
  });

  it("scores random labels at chance in a run with default parameters, although every row is repeated", async () => {
    const [header, ...rows] = csvOf("a,b,c,d,e,f,g,h,label", 160, (_row, pick) => [
      ...Array.from({ length: 8 }, () => pick(1_000)),
      pick(2) === 0 ? "no" : "yes",
    ]).split("\n");
    writeFileSync(join(folder, "repeated.csv"), [header, ...new Array(5).fill(rows).flat()].join("\n"));
    const { stdout } = await cli(
      "run --data repeated.csv --target label --set nodes=1,agentsPerNode=1,learningRate=0.1,trialEveryTasks=0 --until 12s --summary --json",
    );
    const { accuracy, data } = JSON.parse(stdout).summary;
    expect(data.notes.join()).toContain("repeated rows are kept in one split");
    // With copies of the training rows among the validation rows, the network would recall their labels.
    expect(accuracy).toBeLessThan(0.65);
  });

  it("keeps its praise for a model that holds on later rows and new shops", async () => {
    const csv = csvOf("year,shop_id,x,y", 400, (row, pick) => {
      const x = pick(100);
      return [2000 + (row >> 5), pick(20), x, Math.abs(x - 50) + pick(8)];
    });
    writeFileSync(join(folder, "steady.csv"), csv);
    const { verdict, otherSplits } = (await trained("steady.csv --target y")).report;
    expect([verdict.tone, otherSplits.map(({ outcome }) => outcome)]).toEqual(["good", ["holds", "holds"]]);
  });
});

describe("categories", { timeout: 60_000 }, () => {
  it("tells 1.1 from 1.10, in predict and in ONNX", async () => {
    await trained("versions.csv --target crashed --types version:category --out v.json --onnx v.onnx");
    const { stdout, stderr } = await cli("predict v.json versions-new.csv");
    expect(stderr).toContain("accuracy 1.0000");
    const rows = cellsOf(stdout);
    const { label } = await runOnnx(readFileSync(join(folder, "v.onnx")), {
      version: new Tensor(
        "string",
        rows.map(([version]) => version),
      ),
      load: new Tensor(
        "float64",
        rows.map(([, load]) => Number(load)),
      ),
    });
    expect(label).toEqual(rows.map(([, , crashed]) => crashed));
  });

  it("predicts the class 07 as 07, also in the exports of train and of the platform", async () => {
    await trained("departments.csv --target dept --out d.json --onnx d.onnx");
    expect(cellsOf((await cli("predict d.json departments.csv")).stdout)[0].slice(1, 3)).toEqual([
      "07",
      "07",
    ]);
    const feeds = { x: new Tensor("float64", [7]) };
    expect((await runOnnx(readFileSync(join(folder, "d.onnx")), feeds)).label).toEqual(["07"]);
    await cli(
      "export platform --data departments.csv --target dept --set nodes=1 --until 1s --format onnx --out p.onnx",
    );
    expect(readFileSync(join(folder, "p.onnx"), "latin1")).toContain('"07"');
  });

  it("keeps the classes 1.1, 1.10 and 07 apart in a run with default parameters", async () => {
    const csv = csvOf("x,release", 90, (row, pick) => [pick(100), ["1.1", "1.10", "07"][row % 3]]);
    writeFileSync(join(folder, "releases.csv"), csv);
    const { stdout } = await cli(
      "run --data releases.csv --target release --set nodes=1 --until 100ms --summary --json",
    );
    const { task, classes } = JSON.parse(stdout).summary.data;
    expect([task, classes.toSorted()]).toEqual(["classification", ["07", "1.1", "1.10"]]);
  });

  it("chooses the trees for a rare class that only they can find", async () => {
    const { stdout } = await cli(
      "train rare-class.csv --target fraud --set nodes=1,tuningTrials=0,refit=false --json",
    );
    const { model, notes } = JSON.parse(stdout);
    expect([model, notes[0]]).toEqual(["boosted-trees", expect.stringContaining("5-fold cross-validation")]);
  });
});

describe("workbooks", { timeout: 60_000 }, () => {
  it("trains on the first visible table, predicts for a chosen sheet, and runs on one", async () => {
    // The sheet "New" lacks these columns.
    const types = "--types at:ignore,clock:ignore,note:ignore,paid:ignore";
    const { stdout, stderr } = await cli(`train sales.xlsx --target dept ${types} ${QUICK} --out s.json`);
    expect(stderr).toContain(
      'read the sheet "Sales & more"; --sheet chooses another: "Read me", "Lists", "New"',
    );
    expect(stdout).toContain("day is read as a date");
    const predicted = await cli("predict s.json sales.xlsx --sheet new");
    expect(cellsOf(predicted.stdout).map((cells) => cells.slice(0, 4).join())).toEqual([
      "1.234,2024-03-01,,02",
      "5.234,2024-03-02,,07",
    ]);
    expect(predicted.stderr).toContain("Formulas without a stored result count as missing: 2");
    const run = await cli(
      "run --data sales.xlsx --sheet 3 --target dept --set nodes=1 --until 100ms --summary --json",
    );
    expect(JSON.parse(run.stdout).summary.data.classes).toEqual(["02", "07"]);
  });

  it.each([
    ["train sales.xlsx --target dept --sheet Old", 'no sheet "Old"; the sheets are "Read me"'],
    ["train visits.csv --target ill --sheet 1", "has no sheets"],
    ["run platform --sheet 1", "--sheet needs a workbook"],
  ])("refuses %s", async (command, words) => {
    expect(await cli(command)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(words) });
  });
});
