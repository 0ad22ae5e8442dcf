// @module-tag slow

import { describe, expect, test } from "vitest";
import { csvOf, frameTaskOfCsv, readCsv } from "#testing/testkit/csv-tables.ts";
import { PENGUINS } from "#testing/testkit/onnx-oracle.ts";

const ROWS = 120;
const dayOf = (offset: number): string => new Date(Date.UTC(2024, 0, 1 + offset)).toISOString().slice(0, 10);
const wordOf = (n: number): string => `Mr ${String.fromCharCode(65 + (n % 26), 97 + Math.floor(n / 26))}`;

type Cell = (row: number, pick: (count: number) => number) => string | number;

function tableOf(name: string, cellOf: Cell, rows = ROWS): string {
  return csvOf(`${name},x,y`, rows, (row, pick) => [cellOf(row, pick), pick(1_000) / 10, pick(100) / 7]);
}

function found(csv: string, settings = {}): string[] {
  return frameTaskOfCsv(csv, settings).otherSplits.map(({ kind, column }) => `${kind}:${column}`);
}

describe("the default split", () => {
  test.each<[string, string, Cell]>([
    ["time", "day", dayOf],
    ["time", "newest", (row) => dayOf(-row)],
    ["time", "at", (row) => `${dayOf(row >> 3)} 1${row % 8}:30`],
    ["time", "series", (row) => dayOf(row % 30)],
    ["time", "Year", (row) => 2019 + Math.floor(row / 30)],
    ["time", "created", (row) => 1_700_000_000 + 977 * row],
    ["time", "stamp", (row) => dayOf(row).replaceAll("-", "")],
    ["time", "when", (row) => `${1990 + (row >> 2)}Q${1 + (row % 4)}`],
    ["time", "t", (row) => row],
    ["group", "patient_id", (row) => `P${row % 20}`],
    ["group", "userId", (row) => 500 + (row >> 1)],
    ["group", "Subject", (row) => 1 + (row % 10)],
    ["group", "customer no", (_, pick) => 7_000 + pick(30)],
    ["group", "tag", (row) => `AB-${row % 30}`],
  ])("finds the %s in %s, also when it is ignored", (kind, name, cellOf) => {
    const csv = tableOf(name, cellOf);
    expect([found(csv), found(csv, { types: `${name}:ignore` })]).toEqual([
      [`${kind}:${name}`],
      [`${kind}:${name}`],
    ]);
    expect(found(csv, { split: "random" })).toEqual([]);
  });

  test.each<[string, Cell]>([
    ["day", (_, pick) => dayOf(pick(300))],
    ["birth_date", dayOf],
    ["month", (row) => 1 + (row % 12)],
    ["age", (row) => 20 + (row >> 2)],
    ["years_employed", (row) => row >> 2],
    ["row", (row) => row],
    ["order_id", (row) => 9_000 + row],
    ["type_id", (row) => row % 4],
    ["customer_age", (row) => 20 + (row % 30)],
    ["paid", (row) => row % 30],
    ["town", (row) => wordOf(row % 30)],
  ])("raises no alarm for %s", (name, cellOf) => {
    expect(found(tableOf(name, cellOf))).toEqual([]);
  });

  test("raises no alarm for the penguins, whose years rise within each species", () => {
    expect(found(PENGUINS, { target: "sex" })).toEqual([]);
  });

  test("knows an unnamed identifier by a column that it fixes", () => {
    const csv = csvOf("who,height,y", ROWS, (row, pick) => [wordOf(row % 30), 150 + (row % 30), pick(99)]);
    expect(found(csv)).toEqual(["group:who"]);
  });

  test("tells identifiers apart beyond the words that a column lists", () => {
    const csv = tableOf("user", (row) => `${"long-name-".repeat(5)}${row >> 1}`, 20_400);
    expect(frameTaskOfCsv(csv).otherSplits[0]?.finding).toContain("10200 values");
  });
});

describe("a chosen split", () => {
  test("by time holds out the latest rows of a shuffled file, and keeps equal times together", () => {
    const offsetOf = (row: number): number => (row * 7) % 40;
    const csv = tableOf("day", (row) => (row === 0 ? "" : dayOf(offsetOf(row))));
    const { train, validation, test, folds } = frameTaskOfCsv(csv, { split: "time:Day" });
    const rangeOf = (rows: Uint32Array) => [Math.min(...rows.map(offsetOf)), Math.max(...rows.map(offsetOf))];
    expect([train, validation, test].flatMap(rangeOf)).toEqual([0, 23, 24, 31, 32, 39]);
    expect(train.length + validation.length + test.length).toBe(ROWS);
    expect(folds(train).map((fold) => rangeOf(fold.train)[1] < rangeOf(fold.heldOut)[0])).toEqual(
      Array(4).fill(true),
    );
  });

  test.each([3, 30])("by group puts each of %i groups in one split, and leaves the column out", (groups) => {
    const task = frameTaskOfCsv(
      tableOf("shop", (row) => wordOf(row % groups)),
      { split: "group:shop" },
    );
    const counts = [task.train, task.validation, task.test].map(
      (rows) => new Set(rows.map((row) => row % groups)).size,
    );
    expect([counts[0] + counts[1] + counts[2], Math.min(...counts) > 0, task.columns]).toEqual([
      groups,
      true,
      ["x"],
    ]);
  });

  test.each([
    [{ split: "later" }, "must be auto, random, time:COLUMN or group:COLUMN"],
    [{ split: "time:" }, "must be auto"],
    [{ split: "time:nope" }, 'no column "nope"'],
    [{ split: "group:y" }, "by the target"],
    [{ split: "time:shop" }, "needs dates or numbers"],
    [{ split: "group:shop" }, "too few groups"],
  ])("%o is refused", (settings, words) => {
    const csv = tableOf("shop", (row) => wordOf(row % 2));
    expect(readCsv(csv, settings).error).toContain(words);
  });
});
