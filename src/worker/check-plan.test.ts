// The worker's check of a plan from the page.

import { expect, it } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { acceptPlan } from "./check-plan.ts";

function problemOf(...args: Parameters<typeof acceptPlan>): string | undefined {
  const accepted = acceptPlan(...args);
  return accepted.ok ? undefined : accepted.error;
}

const crash = (target: string, atUs = 1_000_000) =>
  ({ atUs, action: { kind: "crash_node", target } }) as const;

it("names the first wrong line, also when a later line comes earlier in time", () => {
  const { world } = openRun("two-halves", 1);
  const coming = [
    { ...crash("n8", 5), line: 4 },
    { ...crash("n9"), line: 2 },
  ];
  expect(problemOf(world, coming)).toBe('line 2: there is no node "n9"; nodes are n1 to n5');
});

it("lets an impossible input from an old link stay, but takes no new one", () => {
  const { world } = openRun("two-halves", 1, { inputs: [crash("n9")] });
  expect(problemOf(world, [crash("n9"), crash("n1")])).toBeUndefined();
  expect(problemOf(world, [crash("n9"), crash("n8")])).toContain('crash node n8: there is no node "n8"');
});

it("counts past inputs towards the limit", () => {
  const run = openRun("two-halves", 1, { inputs: [crash("n1", 5)] });
  run.advance(10, Number.POSITIVE_INFINITY);
  const coming = Array.from({ length: 10_000 }, () => crash("n2"));
  expect(problemOf(run.world, coming.slice(1))).toBeUndefined();
  expect(problemOf(run.world, coming)).toContain("limit of 10,000 inputs");
});
