import { expect, test } from "vitest";
import { csvOf, frameTaskOfCsv } from "#testing/testkit/csv-tables.ts";
import { FrameReader } from "./index.ts";

function taskOf(name: string, cells: readonly string[], settings = {}) {
  const csv = csvOf(`${name},x,y`, 60, (row, pick) => [cells[row % cells.length], pick(1_000) / 10, pick(2)]);
  return frameTaskOfCsv(csv, settings);
}

test.each([
  ["a", ["1.1", "1.10", "1.2"], "a:category", [1.2, "1.1", "1.10"]],
  ["a", ["1.1", "1.10"], "", ["1.1", "1.10"]],
  ["a", ["7", "07", "beta"], "", ["07", "7", "beta"]],
  ["a", ["2", "2.0", "3"], "a:category", [3, "2", "2.0"]],
  ["a", ["2", "2.0", "3"], "", undefined],
  ["a", ["1.1", "1.10", "1.2"], "a:number", undefined],
  ["price", Array.from({ length: 60 }, (_, row) => (row === 0 ? "1.50" : `${row / 2}`)), "", undefined],
])("%s with %j and the types %j has the categories %j", (name, cells, types, categories) => {
  expect(taskOf(name, cells, { types }).schema.columns[0].categories).toEqual(categories);
});

test("a new file finds a code by its spelling, and a number with one spelling by its value", () => {
  const { schema } = taskOf("a", ["1.1", "1.10", "07"], { types: "a:category" });
  const reader = new FrameReader(schema);
  reader.push('a,x\n1.10,1\n1.1,1\n7,1\n1.100,1\n"1,10",1\n');
  const indices = [...reader.end().value.values].filter((_, at) => at % 2 === 0);
  expect(indices.map((index) => schema.columns[0].categories[index])).toEqual([
    "1.10",
    "1.1",
    7,
    undefined,
    "1.10",
  ]);
  expect(reader.findings().unseenCategories).toMatchObject([{ examples: ["1.100"] }]);
});

test("classes are named as they were written, and `1` and `1.0` are one class", () => {
  const classesOf = (cells: readonly string[]) => taskOf("a", cells, { target: "a" }).frame.target.classes;
  expect(
    [
      ["07", "10", "02"],
      ["1.1", "1.10"],
      ["0", "1", "1.0"],
    ].map(classesOf),
  ).toEqual([
    ["02", "07", "10"],
    ["1.1", "1.10"],
    ["0", "1"],
  ]);
});
