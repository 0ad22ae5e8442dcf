import { expect, test } from "vitest";
import { gate, quantileRanks, slopeOf, summarize } from "./statistics.ts";

test("the ranks of a quantile's interval are those of the binomial tables", () => {
  expect(quantileRanks(100, 0.5)).toEqual([40, 61]);
  expect(quantileRanks(367, 0.99)[1]).toBe(368);
  expect(quantileRanks(368, 0.99)[1]).toBe(368);
});

test("the gate allows 5%, fails beyond it, and does not decide on too few samples", () => {
  const constant = (ms: number, count = 400) => summarize(new Array<number>(count).fill(ms));
  expect(gate(constant(104), constant(100))).toBe("passed");
  expect(gate(constant(106), constant(100))).toBe("failed");
  expect(gate(constant(200, 100), constant(100))).toBe("inconclusive");
  expect(constant(3, 1)).toEqual({ samples: 1, meanMs: 3 });
});

test("a slope ignores the level", () => {
  expect(slopeOf([50, 52, 54, 56])).toBe(2);
  expect(slopeOf([7, 9, 7])).toBe(0);
});
