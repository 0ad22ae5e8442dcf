/** Whether a table's first row is taken for its header. */

import { describe, expect, it } from "vitest";
import { csvOf, readCsv, tableTaskOfCsv } from "#testing/testkit/csv-tables.ts";
import { readTable } from "./read-table.ts";

describe("the header", () => {
  const cells = (row: number, pick: (count: number) => number) =>
    [
      20 + pick(50),
      ["nurse", "clerk"][pick(2)],
      ["own", "rent"][pick(2)],
      ["no", "yes"][row % 2],
    ] as string[];
  const rowsOf = (csv: string, header?: string) => {
    const table = readTable(csv, header);
    return table.ok && [table.value.rows, table.value.hasHeader];
  };

  it.each<[string, string, boolean]>([
    ["mostly text", csvOf("", 40, cells), false],
    ["only text", csvOf("", 40, (row, pick) => cells(row, pick).slice(1)), false],
    ["a gap in the first row", csvOf("", 40, cells).replace(/own|rent/, ""), false],
    [
      "dates",
      csvOf("", 40, (row) => [`2024-01-${10 + (row % 9)}`, `shop ${row}`, row % 2 ? "a" : "b"]),
      false,
    ],
    ["names", csvOf("age,job,home,y", 40, cells), true],
    [
      "a name that is also a value",
      csvOf("text,spam", 40, (row) => [`mail ${row}`, row % 2 ? "spam" : "ham"]),
      true,
    ],
    [
      "names that are values in another case",
      csvOf("Nurse,Own,y", 40, (row, pick) => cells(row, pick).slice(1)),
      true,
    ],
    [
      "positions as names",
      csvOf("yes,0,1,2", 40, (row, pick) => [row % 2 ? "yes" : "no", pick(9), pick(9), pick(9)]),
      true,
    ],
    [
      "a year as a name",
      csvOf("city,mayor,2020", 40, (row) => [`c${row}`, `m${row}`, 1_000 + 97 * row]),
      true,
    ],
    [
      "joined files of text",
      `${csvOf("a,b", 20, () => ["p", "q"])}\n${csvOf("a,b", 20, () => ["r", "s"])}`,
      true,
    ],
  ])("is detected with %s", (_, csv, hasHeader) => {
    expect(rowsOf(csv)).toEqual([40, hasHeader]);
  });

  it("is one if it names the target, unless that is a value below it", () => {
    const csv = csvOf("sample,site,y,450,500", 40, (row, pick) => [
      `s${row}`,
      `t${row}`,
      row % 2 ? "a" : "b",
      pick(900),
      pick(900),
    ]);
    expect(rowsOf(csv)).toEqual([41, false]);
    expect(tableTaskOfCsv(csv).columns).toEqual(["450", "500"]);
    expect(tableTaskOfCsv(csvOf("2020,y", 40, (row, pick) => cells(row, pick).slice(0, 2))).columns).toEqual([
      "2020",
    ]);
    expect(readCsv(csvOf("", 40, cells), { target: "no" })).toMatchObject({
      error: expect.stringContaining("--header"),
    });
  });

  it("is the user's to decide", () => {
    expect(rowsOf(csvOf("", 40, cells), "yes")).toEqual([39, true]);
    expect(
      rowsOf(
        csvOf("a,b", 40, (row) => [`p${row}`, `q${row}`]),
        "no",
      ),
    ).toEqual([41, false]);
  });
});
