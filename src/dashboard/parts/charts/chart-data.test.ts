import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type ChartData, LINEAR_FROM_ZERO } from "./chart-types.ts";
import { holdingIndex, moveIndex, nearestIndex } from "./cursor.ts";
import { foldLines, OTHERS_ID } from "./fold-lines.ts";
import { thinData } from "./plots/thin.ts";
import { readoutAt, readoutSentence } from "./readout.ts";
import { seriesStyle } from "./series-style.ts";

const NBSP = "\u00a0";

function chartData(over: Partial<ChartData> = {}): ChartData {
  return {
    timeS: [0, 1, 2, 3],
    lines: [{ id: "a", label: "alpha", values: [1, 2, null, 4] }],
    bands: [],
    marks: [],
    scale: LINEAR_FROM_ZERO,
    spanS: null,
    axisCharsMin: 0,
    stepped: false,
    ...over,
  };
}

describe("foldLines", () => {
  const line = (id: string, values: (number | null)[]) => ({ id, label: id, values });
  test("leaves six lines alone", () => {
    const lines = ["a", "b", "c", "d", "e", "f"].map((id) => line(id, [1]));
    expect(foldLines(lines)).toEqual({ lines, band: null });
  });
  test("makes the mean of the rest one line and its spread a band", () => {
    const lines = ["a", "b", "c", "d", "e"].map((id) => line(id, [1, 1]));
    const folded = foldLines([...lines, line("f", [10, null]), line("g", [20, null]), line("h", [60, 5])]);
    expect(folded.lines.map((one) => one.id)).toEqual(["a", "b", "c", "d", "e", OTHERS_ID]);
    expect(folded.lines.at(-1)).toMatchObject({ label: "mean of 3 others", values: [30, 5] });
    expect(folded.band).toMatchObject({ low: [10, 5], high: [60, 5] });
  });
  test("draws the folded line neutral and the others by their order", () => {
    expect(seriesStyle([{ id: OTHERS_ID }], 0).colour).toBe("var(--text-hint)");
    expect(seriesStyle([{ id: "a" }, { id: "b" }], 1)).toEqual({ colour: "var(--series-2)", dash: "9 2" });
  });
  test("tells lines apart by dashes as well", () => {
    const lines = ["a", "b", "c", "d"].map((id) => ({ id }));
    expect(new Set(lines.map((_, n) => seriesStyle(lines, n).dash)).size).toBe(4);
  });
});

describe("the cursor", () => {
  const timeS = [10, 11, 12, 15];
  test.each([
    [10.4, 0],
    [10.6, 1],
    [14, 3],
    [15.9, 3],
    [20, null],
    [2, null],
  ])("at %d s is nearest to sample %s", (atS, index) => expect(nearestIndex(timeS, atS)).toBe(index));
  test.each([
    [9, null],
    [10, 0],
    [14.9, 2],
    [99, 3],
  ])("at %d s a step line holds sample %s", (atS, index) => expect(holdingIndex(timeS, atS)).toBe(index));
  test("finds nothing without samples", () => expect(nearestIndex([], 1)).toBeNull());
  test("starts at the newest sample and stops at the ends", () => {
    expect(moveIndex(null, "ArrowLeft", 4)).toBe(3);
    expect(moveIndex(0, "ArrowLeft", 4)).toBe(0);
    expect(moveIndex(3, "ArrowRight", 4)).toBe(3);
    expect(moveIndex(25, "PageUp", 40)).toBe(15);
    expect(moveIndex(2, "Home", 4)).toBe(0);
    expect(moveIndex(null, "End", 0)).toBeNull();
  });
});

describe("thinData", () => {
  const long = (values: (number | null)[]) =>
    chartData({ timeS: values.map((_, n) => n), lines: [{ id: "a", label: "a", values }] });
  test("leaves a short series as it is", () => {
    const data = chartData();
    expect(thinData(data, 10)).toBe(data);
  });
  test("keeps the ends and every peak", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: -1000, max: 1000 }), { minLength: 50, maxLength: 400 }),
        (values) => {
          const thin = thinData(long(values), 20);
          const kept = thin.lines[0]?.values ?? [];
          expect(Math.max(...kept.map(Number))).toBe(Math.max(...values));
          expect(Math.min(...kept.map(Number))).toBe(Math.min(...values));
          expect(thin.timeS[0]).toBe(0);
          expect(thin.timeS.at(-1)).toBe(values.length - 1);
          expect(thin.timeS.length).toBeLessThanOrEqual(24);
        },
      ),
    );
  });
});

describe("the readout", () => {
  const text = (value: number | null) => (value === null ? "–" : String(value));
  test("shows the newest sample without a cursor and the nearest with one", () => {
    expect(readoutAt(chartData(), null, text)).toMatchObject({ timeS: 3, atCursor: false });
    expect(readoutAt(chartData(), 1.2, text).values).toEqual([{ id: "a", label: "alpha", text: "2" }]);
  });
  test("says that a sample is missing instead of a number", () => {
    expect(readoutSentence(readoutAt(chartData(), 2, text), "ms")).toBe(`t${NBSP}2.0${NBSP}s: alpha – ms`);
    expect(readoutSentence(readoutAt(chartData(), 99, text), "ms")).toBe("no sample here");
  });
  test("names the mark that lies between this sample and the one before", () => {
    const data = chartData({ marks: [{ id: "v2", atS: 0.5, label: "v2" }] });
    expect(readoutAt(data, 1, text).marks).toEqual(["v2"]);
    expect(readoutAt(data, 3, text).marks).toEqual([]);
  });
  test("on a step line tells the value that holds at the very moment", () => {
    const readout = readoutAt(chartData({ stepped: true }), 1.7, text);
    expect(readout).toMatchObject({ timeS: 1.7, values: [{ text: "2" }] });
  });
});
