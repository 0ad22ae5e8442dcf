import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readSales } from "./box-offices.ts";
import { readCounters } from "./replicas.ts";

function play({ scenario, seed, parameters = {}, inputs = [], untilUs }) {
  const run = new Run({ ...optionsFor(scenario, seed, parameters), inputs });
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  return run;
}

test("a replica's entries add up to its count, and each node's own entries to the tickets sold", () => {
  const { nodes } = play({ scenario: "last-seats", seed: 1, untilUs: 2_000_000 }).world;
  const [counters, sales] = [readCounters(nodes), readSales(nodes)];
  const { known, sold, late } = sales.find(({ protocol }) => protocol === "merged_counters") ?? {};
  expect(counters.map((entries) => sumBy(entries ?? [], (count) => count))).toEqual(known);
  expect(sold + late).toBeGreaterThan(5);
  expect(sumBy(nodes, ({ index }) => counters[index]?.[index] ?? 0)).toBe(sold + late);
});

test("a crashed node has no counter", () => {
  const inputs = [{ atUs: 500_000, action: { kind: "crash_node", target: "n1" } }] as const;
  const { nodes } = play({ scenario: "last-seats", seed: 1, inputs, untilUs: 600_000 }).world;
  expect(readCounters(nodes)[0]).toBeNull();
});
