import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sum } from "#beam/numeric/index.ts";
import { rangeOf, valuesAt } from "./amendment.ts";
import { clarkeTaxes } from "./auction.ts";
import { agentsIn, clustersOf, verdictIn } from "./clusters.ts";
import { capWeights, entropyBitsOf, giniOf, weightOf } from "./weighted.ts";

test("the weight grows with expertise, from 0.1 to 2", () => {
  expect([0, 0.3, 0.5, 0.7, 0.9, 1].map(weightOf)).toEqual([100, 300, 600, 1_050, 1_858, 2_000]);
});

test("the cap holds against the new total, and keeps the order of the weights", async () => {
  expect(capWeights([900, 100, 100], 50)).toEqual([200, 100, 100]);
  expect(capWeights([900, 400, 100, 100], 30)).toEqual([150, 150, 100, 100]);
  const weights = fc.array(fc.integer({ min: 100, max: 2_000 }), { minLength: 1, maxLength: 50 });
  await fc.assert(
    fc.property(weights, fc.integer({ min: 1, max: 100 }), (given, cap) => {
      const capped = capWeights(given, cap);
      const largest = Math.max(...capped);
      expect(capped).toEqual(given.map((weight) => Math.min(weight, largest)));
      expect(Math.min(...capped)).toBeGreaterThan(0);
      expect(100 * largest <= cap * sum(capped) || new Set(capped).size === 1).toBe(true);
    }),
    { seed: 1 },
  );
});

test("Gini coefficient and entropy", () => {
  expect([giniOf([5, 5, 5, 5]), giniOf([1, 2, 3, 4])]).toEqual([0, 0.25]);
  expect(entropyBitsOf([5, 5, 5, 5])).toBeCloseTo(2, 12);
  expect(entropyBitsOf([2, 1, 1])).toBeCloseTo(1.5, 12);
});

test("every agent is in one cluster, no cluster is too large, and all votes always decide", () => {
  const sizesOf = (member) => (typeof member === "string" ? [] : [member.length, ...member.flatMap(sizesOf)]);
  for (let count = 1; count <= 40; count++) {
    const electorate = Array.from({ length: count }, (_, at) => ({ agent: `a${at}`, node: at % 5 }));
    const votes = electorate.map(({ agent }, at) => ({ agent, decision: at % 2 ? "accept" : "abstain" }));
    for (const size of [2, 3, 5]) {
      const tree = clustersOf(electorate, size);
      expect(agentsIn(tree).toSorted()).toEqual(electorate.map(({ agent }) => agent).sort());
      expect(Math.max(...sizesOf(tree))).toBeLessThanOrEqual(size);
      expect(verdictIn(tree, votes)).toBeDefined();
    }
  }
});

test("only a bid that turns the outcome is taxed", () => {
  expect(clarkeTaxes([10, -3, -4])).toEqual([7, 0, 0]);
  expect(clarkeTaxes([10, 9, -4])).toEqual([0, 0, 0]);
  expect(clarkeTaxes([5, -3, -4])).toEqual([0, 1, 2]);
});

test("an amendment keeps to the scale and the ceiling, and never restates the current value", () => {
  const ranges = [rangeOf({ type: "float", scale: "log", min: 0.001, max: 1 }, 0.5)];
  const line = { proposal: { changes: [{ baseValue: 0.01, value: 0.1 }] }, ranges };
  expect([0.001, 0.5, 1, 2].map((at) => valuesAt(line, at))).toEqual([undefined, [0.032], [0.1], [0.5]]);
});
