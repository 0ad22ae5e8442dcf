// The MLflow folder in MLflow itself. It runs if MABEAM_MLFLOW_PYTHON names a Python with mlflow, onnxruntime and pandas.

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test } from "vitest";
import { type MessyTable, messyTables, probeOf } from "#testing/testkit/messy-tables.ts";
import { frameJson, readCsv } from "#testing/testkit/pandas-frame.ts";
import { mlflowFiles } from "./mlflow.ts";

const PYTHON = process.env["MABEAM_MLFLOW_PYTHON"];

const SCRIPT = `
import json, os, sys, mlflow.pyfunc, pandas as pd
results = []
for folder, delimiter in json.load(sys.stdin):
    data = pd.read_csv(folder + "/table.csv", sep=delimiter)
    columns = data.astype(object).where(data.notna(), None).to_numpy().T.tolist()
    results.append({"frame": {"names": list(data.columns), "columns": columns}})
    if os.path.exists(folder + "/MLmodel"):
        results[-1]["features"] = (mlflow.pyfunc.load_model(folder).predict(data).iloc[:, 1:].to_numpy() + 0).ravel().tolist()
print(json.dumps(results).replace("Infinity,", "1e999,").replace("Infinity]", "1e999]"))
`;

function inPython(
  cases: readonly { table: Pick<MessyTable, "csv" | "delimiter">; onnx?: Uint8Array<ArrayBuffer> }[],
): { frame: unknown; features?: number[] }[] {
  const root = mkdtempSync(join(tmpdir(), "mabeam-mlflow-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const input = cases.map(({ table, onnx }, i) => {
    const files = { ...(onnx && mlflowFiles(onnx, { seed: 1 })), "table.csv": table.csv };
    for (const [name, content] of Object.entries(files)) {
      const path = join(root, `${i}`, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
    }
    return [join(root, `${i}`), table.delimiter];
  });
  const options = { cwd: root, input: JSON.stringify(input), encoding: "utf8", maxBuffer: 2 ** 28 } as const;
  return JSON.parse(execFileSync(PYTHON as string, ["-W", "ignore", "-c", SCRIPT], options));
}

describe.skipIf(PYTHON === undefined)("with MLflow and pandas (needs MABEAM_MLFLOW_PYTHON)", () => {
  test("generated tables are encoded as in training, and the stand-in for pandas reads them as pandas does", async () => {
    const cases = (await fc.sample(messyTables, { numRuns: 300 })).flatMap((table) => {
      const probe = probeOf(table);
      return probe === undefined ? [] : { table, ...probe };
    });
    expect(cases.length).toBeGreaterThan(200);
    const results = inPython(cases);
    for (const [i, { table, features }] of cases.entries())
      expect(results[i], table.csv).toEqual({ features, frame: readCsv(table.csv, table.delimiter) });
  });

  test("the recorded frame is that of pandas", async () => {
    const csv = readFileSync(new URL("recorded/messy.csv", import.meta.url), "utf8");
    const [result] = inPython([{ table: { csv, delimiter: "," } }]);
    await expect(`${frameJson(result?.frame)}\n`).toMatchFileSnapshot("recorded/messy.frame.txt");
  });
});
