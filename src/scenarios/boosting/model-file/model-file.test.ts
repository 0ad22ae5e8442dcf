/** Model files and predictions from them. Every release must keep reading the files in `recorded/`, which never change. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { Result } from "#beam/base/index.ts";
import { modelFileText } from "./model-file.ts";
import { predictCsv } from "./predict-csv.ts";
import { readModelFile } from "./read-model.ts";

const recorded = (kind: string): string =>
  readFileSync(new URL(`recorded/version-1-${kind}.json`, import.meta.url), "utf8");
const [TREES, LINEAR] = [recorded("trees"), recorded("linear")];
const read = (text: string) => readModelFile(Buffer.from(text));

function orThrow<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function predict(model: string, csv: string, chunkBytes = 1_000) {
  const [prediction, bytes] = [predictCsv(orThrow(read(model))), Buffer.from(csv)];
  let text = "";
  for (let at = 0; at < bytes.length; at += chunkBytes)
    text += orThrow(prediction.push(bytes.subarray(at, at + chunkBytes)));
  const last = orThrow(prediction.end());
  return { lines: (text + last.text).trimEnd().split("\n"), ...last.summary };
}

describe("files of version 1", () => {
  it("predict with trees by thresholds, missing values, categories, units and dates", () => {
    const rows = ["2020-01-05,50 m2,gold", "31/01/2021,,gold", "2020-01-05,1 ha, Gold", "2020-01-05,51,new"];
    const { lines, notes } = predict(TREES, ["Day,area,plan", ...rows].join("\n"));
    expect(lines[0]).toBe("Day,area,plan,prediction,probability_-1,probability_=yes");
    const cells = lines.slice(1).map((line) => line.split(","));
    expect(cells.map((row) => row[3])).toEqual(["-1", "-1", "'=yes", "-1"]);
    const logOdds = cells.map((row) => Math.log(Number(row[5]) / Number(row[4])));
    expect(logOdds).toEqual([-1.5, -1.25, 1.5, -0.5].map((one) => expect.closeTo(one, 9)));
    expect(notes).toEqual([expect.stringMatching(/Unseen categories in plan.*"new".*line 5/)]);
  });

  it("predict with a linear model, clipped and never negative", () => {
    const { lines } = predict(LINEAR, "area,plan\n25,gold\n500,basic\n-3,gold\n,\n30,\n");
    expect(lines.slice(1)).toEqual(["25,gold,23", "500,basic,169", "-3,gold,0", "30,,30.5"]);
    expect(predict(LINEAR.replace('Negative": true', 'Negative": false'), "area,plan\n-3,\n").lines[1]).toBe(
      "-3,,-35.5",
    );
  });

  it("survive being written again, a byte-order mark and further fields", () => {
    const file = orThrow(read(TREES));
    expect(read(`\uFEFF${modelFileText(file).replace("{", '{"comment": 1,')}`)).toEqual({
      ok: true,
      value: file,
    });
  });
});

describe("the reader", () => {
  it.each([
    ["", "is empty"],
    ["area,plan\n1,gold", "not a model file"],
    ['{"scenario": "platform"}', "not a model file"],
    [TREES.slice(0, 700), "cut off"],
    [TREES.replace('"version": 1', '"version": 2'), "version 2"],
  ])("refuses another file: %#", (text, words) => {
    expect(read(text)).toEqual({ ok: false, error: expect.stringContaining(words) });
  });

  it.each([
    [TREES, '"base"', '"other"', "model.base is missing"],
    [TREES, "[50,", "[1e999,", "model.trees.0.threshold.0"],
    [TREES, "[1, 0, 3,", "[1, 0, 1,", "node 2 of model.trees.0 has children"],
    [TREES, "[1, 0, 3,", "[1, 0, 4,", "node 2 of model.trees.0 has children"],
    [TREES, "[0, -1, 2,", "[3, -1, 2,", "tests column 3"],
    [TREES, "null, [1],", "null, [4000000000],", "has categories"],
    [TREES, "[null, null, [1],", "[null, [4000000000], [1],", "is a leaf with categories"],
    [TREES, "[0, 0, 0.25]", "[0, 0]", "differ in length"],
    [TREES, '"=yes"', '"=yes", "no"', "3 classes"],
    [TREES, '"columns": 3', '"columns": 4', "4 columns"],
    [TREES, '"source": "day"', '"source": "area"', "another kind"],
    [LINEAR, "[2]", "[2, 1]", "model.terms.0"],
    [LINEAR, '"identity"', '"logistic"', "one value"],
  ])("names the damage: %#", (text, from, to, words) => {
    expect(read(text.replace(from, to))).toEqual({ ok: false, error: expect.stringContaining(words) });
  });
});

describe("predictCsv", () => {
  it("gives the same text for any chunks, and gives it before the file ends", () => {
    const csv = `plan;área;area\r\n${'gold;"é\n;";2,5\r\n'.repeat(300)}`;
    expect(predict(LINEAR, csv, 7)).toEqual(predict(LINEAR, csv, 1e6));
    const early = orThrow(predictCsv(orThrow(read(LINEAR))).push(Buffer.from(csv)));
    expect(early.match(/"2,5",0\n/g)?.length).toBeGreaterThan(290);
  });

  it("keeps formulas from running, and numbers as they are", () => {
    const { lines } = predict(LINEAR, 'area,plan,=a\n20,gold,-1+1\n+20,gold,"-1,5"\n-,gold,@x\n');
    expect(lines).toEqual([
      "area,plan,'=a,prediction",
      "20,gold,'-1+1,13",
      '+20,gold,"-1,5",13',
      "-,gold,'@x,13",
    ]);
  });

  it("renames a column of the file that the output has too", () => {
    const { lines, notes } = predict(LINEAR, "area,plan,prediction,input_prediction\n20,gold,1,2\n");
    expect(lines).toEqual(["area,plan,input_input_prediction,input_prediction,prediction", "20,gold,1,2,13"]);
    expect(notes).toEqual([expect.stringContaining("prediction to input_input_prediction")]);
  });

  it("scores the rows that have a target", () => {
    const { score } = predict(LINEAR, "price,area,plan\n12,20,gold\n,20,gold\n$24,25,gold\n");
    expect(score).toEqual({ metric: "r2", value: 1 - 2 / 72, rows: 2 });
    const classified = predict(TREES, "area,sold,day,plan\n1,-1.0,,\n1,=YES,,\n1,maybe,,\n1,NA,,\n");
    expect(classified.score).toEqual({ metric: "accuracy", value: 1 / 3, rows: 3 });
    expect(classified.notes).toEqual([
      expect.stringContaining("1 row has a class of sold that training never saw"),
    ]);
    expect(predict(LINEAR, "area,plan\n20,gold\n").score).toBeUndefined();
  });

  it("needs a column only if a tree splits on it", () => {
    const withoutDay = TREES.replace('"column": [1, -1, -1]', '"column": [0, -1, -1]');
    const files = ["area,plan\n60,gold\n", "area,plan,day\n60,gold,soon\n"];
    for (const csv of files) {
      expect(() => predict(TREES, csv)).toThrow('column "day"');
      expect(predict(withoutDay, csv).lines[1]).toContain(",'=yes,");
    }
  });

  it("refuses a file without any of the model's columns", () => {
    expect(() => predict(LINEAR, "name,price,city,zip\nAda,3,Bonn,1\n")).toThrow(
      "none of the model's columns",
    );
  });
});
