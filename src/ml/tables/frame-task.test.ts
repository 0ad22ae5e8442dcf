/** Frames, their splits and their warnings. */

import { describe, expect, it } from "vitest";
import { csvOf, frameTaskOfCsv, tableTaskOfCsv } from "#testing/testkit/csv-tables.ts";
import type { FrameTask } from "../learning/index.ts";

const splitsOf = ({ train, validation, test }: FrameTask): number[][] => [
  [...train],
  [...validation],
  [...test],
];

/** Forty distinct rows with random labels, four times each. */
const COPIES = `a,b,y\n${`${csvOf("", 40, (_, pick) => [pick(999), pick(999), pick(2)])}\n`.repeat(4)}`;

describe("the splits", () => {
  it.each([10, 37, 3_000])("hold each of %d rows once, for classes and for numbers", (rows) => {
    for (const target of [(row: number) => row % 2, (row: number) => row + 0.5]) {
      const splits = splitsOf(frameTaskOfCsv(csvOf("x,y", rows, (row) => [row / 8, target(row)])));
      expect(splits.flat().sort((a, b) => a - b)).toEqual(Array.from({ length: rows }, (_, row) => row));
      for (const { length } of splits) expect(length).toBeGreaterThanOrEqual(0.14 * rows);
    }
  });

  it("give a class of three rows one in each, and keep a single row for training", () => {
    const task = frameTaskOfCsv(csvOf("x,y", 500, (row) => [row / 8, row < 3 ? "b" : row === 3 ? "c" : "a"]));
    const rare = splitsOf(task).map((rows) =>
      rows.map((row) => task.frame.y[row]).filter((label) => label !== 0),
    );
    expect(rare).toEqual([[1, 2], [1], [1]]);
    expect(task.notes).toContain('Classes with too few rows for a reliable score: "b" (3), "c" (1).');
  });

  it.each([1, 2, 3])("keep repeated rows together with seed %d", (splitSeed) => {
    const task = frameTaskOfCsv(COPIES, { splitSeed });
    const originals = splitsOf(task).flatMap((rows) => [...new Set(rows.map((row) => row % 40))]);
    expect(originals).toHaveLength(40);
    expect(task.notes).toEqual([
      "120 of 160 rows repeat the inputs of an earlier row; repeated rows are kept in one split.",
    ]);
  });

  it.each<[string, number, number, (row: number) => number]>([
    ["a few rows with many copies", 8, 999, (row) => (row < 4 ? 30 : 1)],
    ["two columns and a long tail of copies", 2, 999, (row) => Math.ceil(60 / (row + 1))],
    ["columns of few values", 3, 5, () => 4],
  ])("keep copies together with %s", (_, width, values, copiesOf) => {
    const names = [..."abcdefgh".slice(0, width)];
    const lines = csvOf("", 44, (_, pick) => [...names.map(() => pick(values) + 0.5), pick(2)]).split("\n");
    const copied = lines.flatMap((line, row) => new Array<string>(copiesOf(row)).fill(line));
    const task = frameTaskOfCsv([`${names},y`, ...copied].join("\n"));
    const originals = splitsOf(task).flatMap((rows) => [...new Set(rows.map((row) => copied[row]))]);
    expect(originals).toHaveLength(new Set(lines).size);
    expect(task.train.length).toBeGreaterThan(0.45 * copied.length);
  });

  it.each([0, 500])("do not hold out whole combinations of a few values, with noise of %d", (noise) => {
    const task = frameTaskOfCsv(
      csvOf("hour,open,y", 1_000, (row, pick) => [row % 24, pick(2), (row % 24) + pick(noise + 1)]),
    );
    const [hour, open] = task.frame.columns.map(({ values }) => values);
    expect(new Set([...task.train].map((row) => `${hour?.[row]} ${open?.[row]}`)).size).toBe(48);
  });

  it("keep the test rows from the network", () => {
    const { train, heldOut, frameTask } = tableTaskOfCsv(
      csvOf("x,y", 200, (row, pick) => [pick(999), row + 0.5]),
    );
    const { target } = train;
    const rowsOf = ({ targets = [] }: { targets?: Iterable<number> }): number[] =>
      [...targets].map((score) =>
        target?.kind === "regression" ? Math.floor(target.mean + score * target.deviation) : -1,
      );
    expect([train, heldOut].map((one) => rowsOf(one).sort((a, b) => a - b))).toEqual(
      splitsOf(frameTask as FrameTask).slice(0, 2),
    );
  });
});

describe("the frame", () => {
  it("holds raw values for the rows that have a target, and reads them again one by one", () => {
    const task = frameTaskOfCsv(
      csvOf("size,at,colour,y", 30, (row) => [
        ["1e60", "NA", "2.5 kg"][row] ?? `${row * row} kg`,
        `2024-02-${10 + (row % 9)} 0${row % 7}:30`,
        ["red", "RED", "blue", ""][row % 4] ?? "",
        row === 29 ? "" : row % 2,
      ]),
    );
    const { rows, columns } = task.frame;
    expect(rows).toBe(29);
    expect([...(columns.at(-1)?.values.slice(0, 3) ?? [])]).toEqual([Math.fround(3.4e38), Number.NaN, 2.5]);
    expect(columns.at(-2)).toMatchObject({ categories: ["red", "blue"] });
    for (let row = 0; row < rows; row++) {
      const features = Float32Array.from(columns, ({ values }) => values[row] as number);
      expect(task.readRow(task.rawRow(row))).toEqual({ ok: true, value: { features, warnings: [] } });
    }
    const inGrams = task.readRow(["500 g", null, "red"]);
    expect(inGrams.ok && inGrams.value.features.at(-1)).toBe(0.5);
    expect(task.readRow([1, null, "pink"])).toMatchObject({
      value: { warnings: [expect.stringContaining("pink")] },
    });
    expect(task.readRow([1, "soon", "red"])).toMatchObject({
      error: expect.stringContaining('"at" needs a date'),
    });
  });

  it("tells 600 categories apart in columns of at most 255", () => {
    const task = frameTaskOfCsv(csvOf("city,y", 3_000, (row, pick) => [`city ${row % 600}`, pick(2)]));
    const { columns } = task.frame;
    expect(columns.map(({ categories }) => categories?.length)).toEqual([255, 255, 93]);
    const rows = Array.from({ length: 600 }, (_, row) => columns.map(({ values }) => values[row]).join());
    expect(new Set(rows).size).toBe(600);
    const read = rows.map((_, row) => task.readRow([`CITY ${row}`]));
    expect(read.map((one) => one.ok && one.value.features.join())).toEqual(rows);
  });
});

describe("warnings", () => {
  const notesOf = (rows: number, cellsOf: (a: number, b: number, c: number) => (string | number)[]): string =>
    frameTaskOfCsv(csvOf("p,q,r,y", rows, (_, pick) => cellsOf(pick(900), pick(900), pick(900)))).notes.join(
      " ",
    );

  it.each<[string, (a: number, b: number, c: number) => (string | number)[]]>([
    ["p alone gives the target y", (a, b, c) => [a % 2 ? "open" : "closed", b, c, a % 2]],
    ["p alone gives the target y", (a, b, c) => [a < 30 ? b : "", b, c, a < 30 ? "fraud" : "fine"]],
    ["q alone gives the target y", (a, b, c) => [a, b, c, 1.02 ** b]],
    ["The target y equals p + r.", (a, b, c) => [a, b, c, a + c]],
    ["The target y equals r − q.", (a, b, c) => [a, b, c, c - b]],
    ["The target y equals p + q + r.", (a, b, c) => [a, b, c, a + b + c]],
    ["always predicting the largest scores 9", (a, b, c) => [0, b, c, a < 40 ? "fraud" : "fine"]],
  ])("say: %s", (note, cellsOf) => {
    expect(notesOf(400, cellsOf)).toContain(note);
  });

  it.each([12, 400])("are silent on %d rows of noise or of a mere correlation", (rows) => {
    expect(notesOf(rows, (a, b, c) => [a, b, `k${c % 3}`, c + 0.5])).toBe("");
    expect(notesOf(rows, (a, b, c) => [a, b, `k${b % 3}`, a + c / 2])).toBe("");
    expect(notesOf(rows, (a, b, c) => [a, b, 0.5 * a, c % 2])).not.toContain("alone");
  });
});
