/** Reading, typing, splitting and encoding of users' tables. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { describeTask, shard, type TableSettings, type TableTask } from "../learning/index.ts";
import { readCell } from "./cells.ts";
import { readTableTask } from "./table-task.ts";

const PENGUINS = readFileSync(new URL("../learning/data/penguins.csv", import.meta.url), "utf8");

function read(file: string | Uint8Array, settings: Partial<TableSettings> = {}) {
  const bytes = typeof file === "string" ? new TextEncoder().encode(file) : file;
  return readTableTask(bytes, { target: "species", types: "", decimal: "auto", splitSeed: 1, ...settings });
}

function taskOf(file: string | Uint8Array, settings: Partial<TableSettings> = {}): TableTask {
  const task = read(file, settings);
  if (!task.ok) throw new Error(task.error);
  return task.value;
}

function numbersOf({ train, heldOut }: TableTask): string {
  return [train.features, train.labels, heldOut.features, heldOut.labels].join("|");
}

function table(header: string, rows: number, row: (index: number) => string): string {
  return [header, ...Array.from({ length: rows }, (_, index) => row(index))].join("\n");
}

const eachLine = (change: (line: string, index: number) => string): string =>
  PENGUINS.trim().split("\n").map(change).join("\n");
const GERMAN = PENGUINS.replaceAll(",", ";").replaceAll(".", ",");

describe("a table saved another way", () => {
  const clean = numbersOf(taskOf(PENGUINS));
  it.each<[string, string | Uint8Array]>([
    ["semicolons and decimal commas", GERMAN],
    ["thousands points", GERMAN.replace(/;([2-6])(\d{3});/g, ";$1.$2;")],
    ["thousands commas", PENGUINS.replace(/,([2-6])(\d{3}),/g, ',"$1,$2",')],
    ["tabs and CRLF", PENGUINS.replaceAll(",", "\t").replaceAll("\n", "\r\n")],
    ["BOM and titles", `\uFEFFPenguins, Palmer Station\nExported,today,,,,,,\n\n${PENGUINS}\nSource: LTER`],
    ["empty rows and trailing delimiters", eachLine((line) => `${line},\n,,,,,,,,\n`)],
    [
      "other missing values",
      eachLine((line, i) => line.replaceAll("NA", ["", "n/a", "NULL", "?"][i % 4] ?? "")),
    ],
    ["mixed letter case", eachLine((line, i) => (i % 2 === 0 ? line.toUpperCase() : line))],
    ["a period after a category", PENGUINS.replace("female", "female.")],
    ["an index column", eachLine((line, i) => `${i === 0 ? "" : i - 1},${line}`)],
    ["reversed columns", eachLine((line) => line.split(",").reverse().join(", "))],
    ["a row of totals", `${PENGUINS}Total,,15021.3,5865.7,68713,1437000,,`],
  ])("gives the same datasets with %s", (_, file) => {
    expect(numbersOf(taskOf(file)) === clean).toBe(true);
  });

  it.each([
    ["1,234.5", 1234.5],
    ["1.234,5", 1234.5],
    ["1 234,5", 1234.5],
    ["1'234.50", 1234.5],
    ["1.234.567", 1234567],
    ["12,34,567", 1234567],
    ["0.125", 0.125],
    ["0,125", 0.125],
    ["1234.567", 1234.567],
    ["−3", -3],
    ["(3.5)", -3.5],
    ["$12", 12],
    ["12,5 %", 12.5],
    ["1,5E-3", 0.0015],
    ["1.234e3", 1234],
    [".5", 0.5],
    ["-0.0", 0],
    ["-0.12345678901234568", -0.12345678901234568],
  ])("reads %s as %d", (text, value) => {
    expect(readCell(text).value).toBe(value);
  });
});

describe("a table that cannot be used", () => {
  const ambiguous = table("x;species", 20, (i) => `${i + 1}.250;${i % 2}`);
  const cases: [string, Partial<TableSettings>, string][] = [
    [ambiguous, {}, 'line 2, column "x": "1.250" can have a decimal or a thousands separator'],
    [PENGUINS.replace("39.5", '"39,5"'), {}, 'has "39.1" in line 2 but "39,5" in line 3'],
    [`\n${PENGUINS.replace("40.3", "4o.3")}`, {}, 'line 5, column "bill_length_mm": "4o.3" is not a number'],
    [PENGUINS.replace("39.5", "39,5"), {}, "line 3 has more cells than the 8 of the header"],
    [PENGUINS.replace("40.3", '"40.3'), {}, "line 4: a quoted cell is not closed"],
    [PENGUINS, { target: "kind" }, 'there is no column "kind"; the columns are "species", "island"'],
    [PENGUINS, { target: "" }, "--target COLUMN"],
    [PENGUINS, { types: "year:colour" }, 'got "year:colour"'],
    [PENGUINS, { types: "year:date" }, 'column "year" has too few dates that can be read'],
    [PENGUINS.split("\n", 100).join("\n"), {}, "the same value in every row"],
    [PENGUINS.split("\n", 5).join("\n"), {}, "at least 10 rows"],
    ["", {}, "the file is empty"],
    [`x,species\n${"1,2\n".repeat(1_000_001)}`, {}, "1000001 rows are more than the limit of 1000000"],
    [`${"x,".repeat(500)}species\n`, {}, "501 columns"],
  ];
  it.each(cases.map(([file, settings, message]) => ({ file, settings, message })))(
    "says $message",
    ({ file, settings, message }) => {
      expect(read(file, settings)).toEqual({ ok: false, error: expect.stringContaining(message) });
    },
  );

  it("is read once the user has decided", () => {
    expect(taskOf(ambiguous, { target: "X", decimal: "comma" }).train.target).toMatchObject({
      mean: expect.toSatisfy((mean) => mean > 1_000),
    });
    expect(read(PENGUINS.replace("40.3", "4o.3"), { types: "Bill Length MM:number" }).ok).toBe(true);
  });
});

describe("the task", () => {
  it("leaves out identifiers and free text, takes dates apart, and caps one-hot columns", () => {
    const row = (i: number) => `${7 * i + 100},2024-01-${10 + (i % 9)},note ${i},city ${i % 50},${i % 2}`;
    const task = describeTask(taskOf(table("user_id,day,note,city,species", 400, row)));
    expect(task).toMatchObject({
      task: "classification",
      classes: ["0", "1"],
      columns: ["day", "city"],
      inputs: 3 + 32,
    });
    expect(task.notes).toContain("Left out: user_id (identifier), note (identifier or free text).");
  });

  it("scales by the training rows only", () => {
    const { train, heldOut } = taskOf(table("x,species", 40, (i) => `${i * i}.5,${i * i}.25`));
    const mean = (values: Float32Array = new Float32Array()) =>
      values.reduce((sum, x) => sum + x, 0) / values.length;
    expect(mean(train.features)).toBeCloseTo(0, 5);
    expect(mean(train.features.map((x) => x * x))).toBeCloseTo(1, 5);
    expect(mean(train.targets)).toBeCloseTo(0, 5);
    expect(Math.abs(mean(heldOut.features))).toBeGreaterThan(0.01);
  });

  it("gives every shard of a sorted file all classes, and bounds the validation rows", () => {
    const { train, heldOut } = taskOf(
      table("x,species", 20_000, (i) => `${i % 97},${i < 19_900 ? "none" : "rare"}`),
    );
    expect([train.rows, heldOut.rows]).toEqual([14_000, 1_000]);
    expect(heldOut.labels.filter((label) => label === 1)).toHaveLength(5);
    for (let i = 0; i < 10; i++)
      expect(shard(train, i, 10).labels.filter((label) => label === 1).length).toBeGreaterThan(5);
  });
});
