// @module-tag slow
// The platform's own benchmarks, on one node so that Raft answers at once.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readTests } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

const BENCHMARK = "at 2 s: run the benchmark tests on n1";

/** The tests that did not pass, by the number of their run. */
function failuresOf(plan: readonly string[], defects: readonly string[] = []): readonly string[] {
  const parameters = { nodes: 1, agentsPerNode: 1, trialEveryTasks: 0 };
  const options = optionsFor("platform", 3, parameters);
  const inputs = scriptOf(plan.join("\n"), options.scenario.actions);
  const run = new Run({ ...options, inputs, defects, checks: false, isLean: true });
  run.advance(7_000_000, Number.POSITIVE_INFINITY);
  const { queue, results } = readTests(run.world.nodes[0] as Node);
  expect(queue).toEqual([]);
  return results.filter(({ verdict }) => verdict !== "passed").map((one) => `${one.run} ${one.test}`);
}

test("an event store that becomes 300 times slower fails the gate, and no other service does", () => {
  expect(failuresOf([BENCHMARK, BENCHMARK], ["event_store_slows_down"])).toEqual(["2 event_store"]);
});

test("a service that is slow from the start is over its budget", () => {
  expect(failuresOf(["at 1.9 s: slow n1 by 20", BENCHMARK])).toContain("1 event_store");
});
