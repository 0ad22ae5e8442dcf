import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";
import type { TuningContext } from "#mabeam/variable-definition/index.ts";
import { runTuning } from "../testkit/tuning.ts";
import { loadCode } from "./load.ts";

const scenario = loadCode({ fileName: "own.ts", text: readFileSync("examples/own-variable.ts", "utf8") });
const measure = scenario.features?.[0]?.variables?.[0]?.measure as (
  ttlMs: number,
  context: Partial<TuningContext>,
) => number;

/** The mean of 200,000 requests. */
function costOf(ttlMs: number): number {
  const prng = createPrng("sweep");
  const costs = Array.from({ length: 100 }, () => measure(ttlMs, { random: () => prng.nextUnit() }));
  return costs.reduce((sum, cost) => sum + cost) / costs.length;
}

const SWEEP = [50, 100, 200, 300, 400, 450, 500, 600, 800, 1_600, 5_000, 20_000].map((ttlMs) => ({
  ttlMs,
  cost: costOf(ttlMs),
}));
const [best = { ttlMs: 0, cost: 0 }] = SWEEP.toSorted((a, b) => a.cost - b.cost);

it("the example's optimum is where it says, and its initial value is far worse", () => {
  expect([400, 450, 500]).toContain(best.ttlMs);
  expect(SWEEP.at(-1)?.cost).toBeGreaterThan(5 * best.cost);
});

async function expectTuned(seed: number, parameters: Parameters): Promise<void> {
  const { leader } = await runTuning(scenario, { seed, parameters, until: "2s" });
  expect(leader).toBeDefined();
  const faults = `at 2 s: crash ${leader} for 10 s`;
  const { currentOf, violations } = await runTuning(scenario, { seed, parameters, faults, until: "40s" });
  expect(violations).toEqual([]);
  expect(costOf(Number(currentOf("cache_ttl_ms"))) / best.cost).toBeLessThan(1.1);
}

it.each(PROTOCOLS)("agents end within a tenth of the lowest cost despite a crashed leader: %s", (protocol) =>
  expectTuned(1, { protocol, nodes: 5 }),
);

it.each(["agent-memory", "edge", "security", "compute-market", "federated"])(
  "they do so with %s",
  (feature) => expectTuned(3, { with: feature, nodes: 5 }),
);
