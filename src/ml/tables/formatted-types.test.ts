// @module-tag slow
/** How dates, quantities and identifiers are read. */

import { describe, expect, it } from "vitest";
import { csvOf, frameTaskOfCsv, readCsv, tableTaskOfCsv } from "#testing/testkit/csv-tables.ts";
import type { FrameTask } from "../learning/index.ts";
import { momentText, partOf, readMoment } from "./dates.ts";
import { previewOf } from "./preview.ts";
import { readTable } from "./read-table.ts";

const DAY_MS = 86_400_000;

function valuesOf({ frame }: FrameTask, name: string): number[] {
  return [...(frame.columns.find((column) => column.name === name)?.values ?? [])];
}

/** A file whose column `x` repeats these cells. */
const repeating = (cells: readonly string[]): string =>
  csvOf("x,other,y", 60, (row, pick) => [`"${cells[row % cells.length]}"`, pick(1_000), pick(2)]);

describe("dates", () => {
  it("agree with the host's calendar over four centuries", () => {
    for (let days = -40_000; days < 110_000; days += 211) {
      const date = new Date(days * DAY_MS);
      const text = date.toISOString().slice(0, 10);
      const read = [
        readMoment(text, "unknown")?.days,
        momentText({ days, seconds: 0 }),
        partOf(days, 0, "weekday"),
      ];
      expect(read).toEqual([days, text, (date.getUTCDay() + 6) % 7]);
    }
  });

  it.each([
    ["2024-03-09T17:05:09.123+02:00", "2024-03-09 17:05:09.123"],
    ["2024/3/9 17:05 UTC", "2024-03-09 17:05:00"],
    ["3/9/24 5:05 PM", "2024-03-09 17:05:00"],
    ["09.03.2024", "2024-03-09"],
    ["9-Mar-99", "1999-03-09"],
    ["9. März 2024", "2024-03-09"],
    ["Saturday, March 9th, 2024", "2024-03-09"],
    ["Sat Mar 09 17:05:09 PST 2024", "2024-03-09 17:05:09"],
    ["20240309T170509", "2024-03-09 17:05:09"],
    ["2024-03", "2024-03-01"],
    ["12:15 am", "00:15:00"],
    ["5pm", "17:00:00"],
    ["2023-02-29", undefined],
    ["2024-03-09 25:00", undefined],
    ["Room 12", undefined],
    ["1.2.3", undefined],
  ])("%s is %s", (text, iso) => {
    const moment = readMoment(text, "unknown");
    expect(moment && momentText(moment)).toBe(iso);
  });

  it("take their order from the column, or else say what was assumed", () => {
    const months = (cells: string[], types = "") => {
      const task = frameTaskOfCsv(repeating(cells), { types });
      return [valuesOf(task, "x: month").slice(0, 2), task.notes.some((note) => note.includes("x:dmy"))];
    };
    expect(months(["01/02/2024", "13/03/2024"])).toEqual([[2, 3], false]);
    expect(months(["01/02/2024", "03/13/2024"])).toEqual([[1, 3], false]);
    expect(months(["01/02/2024", "03/04/2024"])).toEqual([[1, 3], true]);
    expect(months(["01/02/2024", "03/04/2024"], "x:dmy")).toEqual([[2, 4], false]);
    expect(months(["20240201", "20240403"])).toEqual([[2, 4], false]);
  });

  it("can be the only input, with more distinct cells than a column lists", () => {
    const at = (row: number): Date => new Date(1.7e12 + row * 3_600_000);
    const task = tableTaskOfCsv(csvOf("at,y", 10_500, (row, pick) => [at(row).toISOString(), pick(2)]));
    const hours = Array.from({ length: 10_500 }, (_, row) => at(row).getUTCHours());
    expect(valuesOf(task.frameTask as FrameTask, "at: hour").join()).toBe(hours.join());
    const { columns, encodeRow, validationRow } = task.preprocessing;
    expect(columns.map(({ date }) => date?.part)).toEqual([
      "year",
      "month",
      "day",
      "weekday",
      "hour",
      "day number",
    ]);
    expect(encodeRow(validationRow(0))).toMatchObject({
      value: { features: task.heldOut.features.slice(0, 6) },
    });
  });
});

describe("quantities", () => {
  it.each<[string[], number[]]>([
    [
      ["€95.5M", "€500K", "€0", "-€1.1M"],
      [95_500_000, 500_000, 0, -1_100_000],
    ],
    [
      ["1,5 Mio. €", "20 Tsd. €"],
      [1_500_000, 20_000],
    ],
    [
      ["12k", "1.5M", "900"],
      [12_000, 1_500_000, 900],
    ],
    [
      ["1.2 Mio", "3 Mio", "500000"],
      [1_200_000, 3_000_000, 500_000],
    ],
    [
      ["110.5 m2", "80m²"],
      [110.5, 80],
    ],
    [
      ["1.5m", "2m"],
      [1.5, 2],
    ],
    [
      ["300 K", "280 K"],
      [300, 280],
    ],
    [
      ["2 kg", "1.5 kg", "500 g"],
      [2, 1.5, 0.5],
    ],
    [
      ["1 room", "3 rooms"],
      [1, 3],
    ],
    [
      ["USD 1,200.50", "USD 3"],
      [1200.5, 3],
    ],
  ])("%j are numbers", (cells, numbers) => {
    expect(valuesOf(frameTaskOfCsv(repeating(cells)), "x").slice(0, cells.length)).toEqual(numbers);
  });

  it("stay categories when their units do not convert", () => {
    const { frame } = frameTaskOfCsv(repeating(["12A", "14C", "3F"]));
    expect(frame.columns[1]?.categories).toHaveLength(3);
  });

  it("can be the target, unless they name a few classes", () => {
    const { frame } = frameTaskOfCsv(csvOf("x,y", 40, (row, pick) => [pick(99), `€${row}.5M`]));
    expect([frame.target.kind, frame.y[2]]).toEqual(["regression", 2_500_000]);
    const { target } = frameTaskOfCsv(repeating(["36 months", "60 months"]), { target: "x" }).frame;
    expect(target).toMatchObject({ classes: ["36 months", "60 months"] });
  });

  it.each(["", "M"])(
    "with the suffix '%s' are read among a frequent word, but a typing mistake is refused",
    (unit) => {
      const file = (every: number) =>
        csvOf("x,y", 90, (row, pick) => [
          row % every === 1 ? "varies" : `${row}.5${every > 3 ? "" : unit}`,
          pick(2),
        ]);
      const task = frameTaskOfCsv(file(3));
      expect(valuesOf(task, "x").slice(0, 2)).toEqual([unit ? 500_000 : 0.5, Number.NaN]);
      expect(task.notes).toContain('Cells of x that are not numbers count as missing: 30, such as "varies".');
      expect(readCsv(file(90))).toMatchObject({ error: expect.stringContaining('"varies" is not a number') });
    },
  );

  it("show in the preview", () => {
    const table = readTable(csvOf("area,at,y", 20, (row) => [`${row * row} m2`, `${row}:30`, row % 2]));
    const settings = { target: "y", types: "", decimal: "auto", splitSeed: 1 };
    expect(table.ok && previewOf(table.value, settings)).toMatchObject({
      value: {
        columns: [{ readAs: "m2" }, { readAs: "time" }, {}],
        splits: { train: 12, validation: 4, test: 4 },
      },
    });
  });
});

describe("identifiers", () => {
  const kindOf = (name: string, valueAt: (row: number, pick: (count: number) => number) => number) =>
    frameTaskOfCsv(
      csvOf(`${name},other,y`, 200, (row, pick) => [valueAt(row, pick), pick(9), pick(2)]),
    ).frame.columns.find((column) => column.name !== "other")?.kind;
  const withRepeats = (row: number): number => 50_000 + (((row % 190) * 7_919) % 10_007);

  it.each([
    "CustomerId",
    "customer_id",
    "ID",
    "uuid",
    "orderid",
    "Id Cliente",
    "Invoice No.",
    "Order #",
    "SK_ID_CURR",
    "patient_nbr",
    "empno",
    "videoid",
    "Unnamed: 0",
    "",
  ])("%s is left out, shuffled and with a few repeats", (name) =>
    expect(kindOf(name, withRepeats)).toBeUndefined(),
  );

  it.each([
    "paid",
    "AmountPaid",
    "valid",
    "price",
    "number_of_rooms",
    "price_index",
    "bid",
    "reynolds_number",
  ])("%s is a number", (name) => {
    expect([kindOf(name, withRepeats), kindOf(name, (row) => 100 + 10 * row)]).toEqual(["number", "number"]);
  });

  it("are told from counts by their values, where the name says nothing", () => {
    expect(kindOf("instant", (row) => (row * 37) % 251)).toBeUndefined();
    expect(kindOf("visitors", (_, pick) => pick(250))).toBe("number");
    expect(kindOf("year", (row) => 1_800 + row)).toBe("number");
    expect(kindOf("store_id", (_, pick) => pick(12))).toBe("category");
  });
});

it("compresses a long tail for the network, and only that", () => {
  const csv = csvOf("income,rooms,y", 400, (_, pick) => [10 ** (pick(7_000) / 1_000), pick(9), pick(2)]);
  // Without the compression, over 240 rows would lie this close to the mean.
  const nearMean = tableTaskOfCsv(csv).train.features.filter((x, i) => i % 2 === 0 && Math.abs(x) < 0.5);
  expect(nearMean.length).toBeLessThan(100);
  expect(tableTaskOfCsv(csv).preprocessing.columns.map((column) => "logScale" in column)).toEqual([
    true,
    false,
  ]);
});
