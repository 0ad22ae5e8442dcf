import { describe, expect, test } from "vitest";
import { mean } from "#beam/numeric/index.ts";
import { measurePairs, undisturbed } from "./pairs.ts";
import { geometricMean, medianOf, quantileOf, quartilesOf, spreadOf } from "./statistics.ts";
import { markdownRow, markdownTable, renderTable } from "./table.ts";

describe("pairs", () => {
  test("take turns in going first, never overlap, and keep each result on its side", async () => {
    const log: string[] = [];
    const side = (name: string) => async (index: number) => {
      log.push(name);
      await Promise.resolve();
      log.push(name.toUpperCase());
      return `${name}${index}`;
    };
    expect((await measurePairs(3, side("a"), side("b"))).join(" ")).toBe("a0,b0 a1,b1 a2,b2");
    expect(log.join("")).toBe("aAbBbBaAaAbB");
  });

  test("that were disturbed are left out, unless all were", () => {
    expect(undisturbed([1, 2, 3], (one) => one !== 2)).toEqual({ kept: [1, 3], disturbed: 1, isCalm: true });
    expect(undisturbed([1, 2], () => false)).toEqual({ kept: [1, 2], disturbed: 0, isCalm: false });
  });
});

describe("statistics", () => {
  test("a quantile is the value of the nearest rank, in numeric order, and the input stays as it is", () => {
    const values = [30, 100, 2, 4];
    expect([0, 0.5, 0.99, 1].map((share) => quantileOf(values, share))).toEqual([2, 4, 100, 100]);
    expect(values).toEqual([30, 100, 2, 4]);
    const upTo21 = Array.from({ length: 21 }, (_, i) => 21 - i);
    expect(quantileOf(upTo21, 0.95)).toBe(20);
    expect(quartilesOf(upTo21)).toEqual([6, 11, 16]);
  });

  test("a median favours neither neighbour, and takes infinite values", () => {
    const never = Number.POSITIVE_INFINITY;
    expect(
      [
        [9, 2, 4],
        [10, 1, 2, 4],
        [1, 2, never],
        [1, never, never],
      ].map(medianOf),
    ).toEqual([4, 3, 2, never]);
    expect(spreadOf([2, 9, 4])).toEqual({ median: 4, low: 2, high: 9 });
  });

  test("means are arithmetic for values and geometric for ratios", () => {
    expect(mean([1, 2, 6])).toBe(3);
    expect(geometricMean([4, 0.25, 8])).toBeCloseTo(2);
  });

  test("no values give no figure", () => {
    for (const figure of [quantileOf([], 0.95), medianOf([]), mean([]), geometricMean([])])
      expect(figure).toBeNaN();
  });
});

describe("tables", () => {
  test("align plain columns", () => {
    expect(
      renderTable([
        ["a", "bb"],
        ["ccc", "d"],
      ]),
    ).toBe("a    bb\nccc  d");
  });

  test("in Markdown have the fields of all rows, and keep a bar inside its cell", () => {
    expect(markdownTable([{ case: "a|b" }, { case: "c", ms: 0 }]).split("\n")).toEqual([
      "| case | ms  |",
      "| ---  | --- |",
      "| a\\|b |     |",
      "| c    | 0   |",
    ]);
    expect(markdownRow(["a|b", 1])).toBe("| a\\|b | 1 |");
    expect(markdownTable([])).toBe("");
  });
});
