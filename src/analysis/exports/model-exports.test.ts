// @module-tag slow
// An exported model must encode each row of a file as training did: in ONNX Runtime, and through the loader's Python.

import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { InferenceSession, Tensor } from "onnxruntime-web";
import { loadPyodide } from "pyodide";
import { beforeAll, describe, expect, test } from "vitest";
import { formattedTable, formattedTables, probesOf } from "#testing/testkit/formatted-tables.ts";
import { type MessyTable, messyTables, type Probe, probeOf } from "#testing/testkit/messy-tables.ts";
import { runOnnx } from "#testing/testkit/onnx-oracle.ts";
import { type Frame, frameJson, readCsv, wholeFloat } from "#testing/testkit/pandas-frame.ts";
import { FORMATS, FORMATS_MODULE } from "./mlflow-formats.ts";
import { CELLS } from "./mlflow-loader.ts";

const CALL = `
import json
def call(text):
    rules, frame = json.loads(text)
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        inputs, not_data = read_inputs(rules, frame["names"], frame["columns"])
    inputs = {name: [None if one != one else one for one in values] for name, values in inputs.items()}
    return json.dumps({"inputs": inputs, "notData": not_data, "warnings": [str(one.message) for one in caught]})
call`;

let callFunction: (text: string) => string;
beforeAll(async () => {
  const python = await loadPyodide();
  python.FS.writeFile(`${FORMATS_MODULE}.py`, FORMATS);
  callFunction = python.runPython(CELLS + CALL);
});

interface Loaded {
  readonly inputs: Record<string, (string | number | null)[]>;
  readonly notData: number[];
  readonly warnings: string[];
}

/** What `Model._feeds` does, without pandas and NumPy. */
async function load({ onnx }: Probe, frame: Frame): Promise<Loaded> {
  const session = await InferenceSession.create(onnx);
  const types = session.inputMetadata;
  await session.release();
  // ONNX Runtime's JavaScript API does not give the metadata. This entry is the end of the file.
  const text = new TextDecoder().decode(onnx);
  const columns = JSON.parse(text.slice(text.indexOf('{"', text.lastIndexOf("\n\x07columns\x12") + 11)));
  const rules = types.map((one) => [
    one.name,
    { ...columns[one.name], isText: one.isTensor && one.type === "string" },
  ]);
  return JSON.parse(callFunction(frameJson([Object.fromEntries(rules), frame])));
}

async function encode({ onnx }: Probe, inputs: Loaded["inputs"]): Promise<unknown> {
  const feeds = Object.entries(inputs).map(([name, values]) => [
    name,
    typeof values[0] === "string"
      ? new Tensor("string", values as string[])
      : new Tensor(
          "float64",
          Float64Array.from(values, (one) => Number(one ?? Number.NaN)),
        ),
  ]);
  // Adding 0 turns −0 into 0.
  return (await runOnnx(onnx, Object.fromEntries(feeds)))["probabilities"]?.map((one) => Number(one) + 0);
}

/** Columns that pandas gives in the input's own type go in unchanged, as `str` writes them; the others as loaded. */
function unloaded({ inputs }: Loaded, { columns }: Frame, { types }: MessyTable): Loaded["inputs"] {
  const names = types.split(",").map((entry) => entry.slice(0, entry.lastIndexOf(":")));
  const feeds = Object.entries(inputs).map(([name, loaded]) => {
    const cells = columns[names.indexOf(name)] ?? [];
    if (typeof loaded[0] === "string") return [name, cells.map((cell) => String(cell ?? "nan"))];
    return [name, cells.some((cell) => typeof cell === "string") ? loaded : cells];
  });
  return Object.fromEntries(feeds);
}

/** Its column is copied to keep the codes 7 and 07 apart. */
const CODES_AND_SPELLINGS = {
  csv: [
    "code,row",
    ...Array.from({ length: 40 }, (_, row) => `${["7", "07", "ｆｕｌｌ", "ｆｕｌｌ."][row % 4]},${row}`),
  ].join("\n"),
  delimiter: ",",
  types: "code:category",
  decimal: "auto",
};

test("generated tables are encoded as in training, by the loader and by the graph alone", async () => {
  const property = fc.property(messyTables, async (table) => {
    const probe = probeOf(table);
    fc.pre(probe !== undefined);
    const frame = readCsv(table.csv, table.delimiter);
    const loaded = await load(probe, frame);
    expect(await encode(probe, loaded.inputs)).toEqual(probe.features);
    expect(await encode(probe, unloaded(loaded, frame, table))).toEqual(probe.features);
  });
  // Each run compiles the model three times, so it gets a share of the usual number.
  const numRuns = Math.ceil((fc.readConfigureGlobal().numRuns ?? 100) / 4);
  await fc.assert(property, { numRuns: numRuns + 1, maxSkipsPerRun: 1, examples: [[CODES_AND_SPELLINGS]] });
});

const LAST_ROW_EMPTY = formattedTable(
  ["2024-03-#", "€#M", "#"].map((format) =>
    Array.from({ length: 39 }, (_, row) => format.replace("#", String(10 + (row % 19)))),
  ),
);

test.each([
  ["dates, units and long tails", formattedTables, ["network", "frame"], 8, [[LAST_ROW_EMPTY]]],
  ["categories and numbers in any spelling", messyTables, ["frame"], 12, []],
])("%s are read as in training", async (_, tables, kinds, share, examples) => {
  const property = fc.property(tables, async (table) => {
    const probes = probesOf(table);
    fc.pre(probes !== undefined);
    for (const probe of kinds.map((kind) => probes[kind])) {
      const { inputs } = await load(probe, readCsv(table.csv, table.delimiter));
      expect(await encode(probe, inputs)).toEqual(probe.features);
    }
  });
  const numRuns = examples.length + Math.ceil((fc.readConfigureGlobal().numRuns ?? 100) / share);
  await fc.assert(property, { numRuns, examples });
});

test("the loader reads a frame's new rows as `predict` does, and warns of what it cannot read", async () => {
  const lines = Array.from({ length: 40 }, (_, row) => `03/${10 + (row % 19)}/2024,${row % 7},${row}`);
  const table = { csv: ["day,price,row", ...lines].join("\n"), delimiter: ",", types: "", decimal: "auto" };
  const probe = probesOf(table).frame;
  const { inputs, warnings } = await load(
    probe,
    readCsv("price,day\n1.5k,25/03/2024\nask,04/03/2024\n2,soon"),
  );
  expect(inputs).toMatchObject({
    "day: day": [25, 4, null],
    "day: weekday": [0, 0, null],
    price: [1_500, null, 2],
  });
  expect([...new Set(warnings)]).toEqual([
    "column 'day' needs dates; row 2 has 'soon', which is read as missing (1 in all)",
    "column 'price' needs numbers; row 1 has 'ask', which is read as missing (1 in all)",
  ]);
});

test("the loader reads durations and fractions of a second", async () => {
  const lines = Array.from(
    { length: 40 },
    (_, row) => `2024-03-09 00:01:10.${10 + row},${row % 7}.5 s,${row}`,
  );
  const csv = ["at,lap,row", ...lines].join("\n");
  const probe = probesOf({ csv, delimiter: ",", types: "", decimal: "auto" }).frame;
  const { inputs } = await load(
    probe,
    readCsv("at,lap\n2024-03-09 00:01:10.25,1:23.45\n2024-03-09 00:01:11,1:24"),
  );
  expect(inputs).toEqual({ "at: second of day": [70.25, 71], lap: [83.45, 84] });
});

test("the stand-in for pandas gives the frame that pandas gave", () => {
  const read = (name: string): string => readFileSync(new URL(`recorded/${name}`, import.meta.url), "utf8");
  expect(readCsv(read("messy.csv"))).toEqual(JSON.parse(read("messy.frame.txt")));
});

describe("rows that training did not have", () => {
  const lines = Array.from(
    { length: 24 },
    (_, row) => `${row % 5},${["gold", "New York", ""][row % 3]},${row}`,
  );
  const probe = probeOf({
    csv: ["age,plan,row", ...lines].join("\n"),
    delimiter: ",",
    types: "",
    decimal: "auto",
  }) as Probe;
  const loadCsv = (csv: string): Promise<Loaded> => load(probe, readCsv(csv));

  test("the graph reads other padding, letter case and missing values", async () => {
    const plan = ["\t gOLD  ", "new\u00a0 york.", ' "Gold"', " ?", "nan", "golden"];
    const age = [1, 2, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, 1e200, 3];
    const usual = { plan: ["gold", "New York", "gold", "", "", "unseen"], age: [1, 2, null, null, null, 3] };
    expect(await encode(probe, { plan, age })).toEqual(await encode(probe, usual));
  });

  test("the loader takes columns in any order and case, and warns of unseen categories", async () => {
    expect(await loadCsv(" PLAN ,Age\nsilver,22.5%\nGold,?")).toEqual({
      inputs: { age: [22.5, null], plan: ["silver", "gold"] },
      notData: [],
      warnings: ["training never saw ['silver'] in column 'plan'"],
    });
  });

  test("the loader marks repeated headers, totals and footnotes", async () => {
    const { notData } = await loadCsv("age,plan,row\n1,gold,0\nage,plan,row\nTotal,,9\nSource: a survey,,");
    expect(notData).toEqual([1, 2, 3]);
  });

  test.each([
    ["age,plan\n1,gold\nold,gold", "column 'age' needs numbers; row 1 has 'old'"],
    ["age,plan\nold,", "column 'age' needs numbers; row 0 has 'old'"],
    ["age;plan\n1;gold", "the data lacks the columns ['age', 'plan']; it has ['age;plan']"],
  ])("the loader refuses %j", async (csv, error) => {
    await expect(loadCsv(csv)).rejects.toThrow(error);
  });
});

test("thousands that pandas took for fractions are refused, and read from text", async () => {
  const lines = Array.from({ length: 24 }, (_, row) => `1.${200 + row};${row}`);
  const csv = ["price;row", ...lines].join("\n");
  const probe = probeOf({ csv, delimiter: ";", types: "", decimal: "comma" }) as Probe;
  await expect(load(probe, readCsv(csv, ";"))).rejects.toThrow("a point separates thousands");
  const prices = async (...cells) =>
    (await load(probe, { names: ["price"], columns: [cells] })).inputs["price"];
  // pandas reads round thousands, such as 45.000, as floats without a fraction.
  const [small, large] = [45, 45_000].map(wholeFloat);
  await expect(prices(small)).rejects.toThrow("a point separates thousands");
  expect(await prices("1.200", 500)).toEqual([1_200, 500]);
  expect(await prices(small, large)).toEqual([45, 45_000]);
});

test("a column with more words than the reader lists, more numbers than it keeps spellings of, and a long text", async () => {
  const cellOf = (row: number): string => {
    if (row % 4_000 === 1) return "long text ".repeat(3_000);
    return row < 300 ? `${row}` : row > 10_400 && row % 2 === 0 ? "0777" : `word ${row}`;
  };
  const lines = Array.from({ length: 12_100 }, (_, row) => `${cellOf(row)},${row}`);
  const table = {
    csv: ["code,row", ...lines].join("\n"),
    delimiter: ",",
    types: "code:category",
    decimal: "auto",
  };
  const probe = probeOf(table) as Probe;
  const features = (await encode(probe, { code: readCsv(table.csv).columns[0] as string[] })) as number[];
  expect(features.findIndex((one, i) => one !== probe.features[i])).toBe(-1);
});

test("the loader keeps the codes 1.1 and 1.10 apart, and refuses them once pandas has made numbers of them", () => {
  const rules = {
    v: { isText: true, decimal: "point", categories: [1.2, "1.1", "1.10", null], hasOther: false },
  };
  const read = (cells: Frame["columns"][number]): Loaded =>
    JSON.parse(callFunction(frameJson([rules, { names: ["v"], columns: [cells] }])));
  expect(read(["1.10", " 1.1", "1.20", "1.100"])).toMatchObject({
    inputs: { v: ["1.10", "1.1", "1.2", "1.100"] },
    warnings: ["training never saw ['1.100'] in column 'v'"],
  });
  expect(() => read([1.1, 1.2])).toThrow("dtype=str");
});
