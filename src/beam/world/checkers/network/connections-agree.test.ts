import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { defineScenario } from "../../../../index.ts";
import { scriptOf } from "../../fault-script.ts";
import { connectionsAgree } from "./connections-agree.ts";

/** The nodes are idle, so they are looked at only when an input or a connection touches them. */
function violationAfter(plan: string, defects: string[] = []) {
  const idle = defineScenario({ id: "idle", nodes: 2, modules: [], children: () => [] });
  const scenario = { ...idle, checkers: [connectionsAgree] };
  const run = new Run({ scenario, seed: 1, parameters: {}, resources: {}, defects, inputs: scriptOf(plan) });
  run.advance(2_000_000, Infinity);
  return run.checks.firstViolation?.checker;
}

it.each([10, 60])("a crash of %i ms and a later one are no violation", (ms) => {
  expect(violationAfter(`at 1 s: crash n2 for ${ms} ms\nat 1.3 s: crash n2`)).toBeUndefined();
});

it("nor is that if the nodes are looked at in the instant of the restart", () => {
  const plan = "at 0.905 s: slow n1 by 2\nat 1 s: crash n2 for 10 ms\nat 1.3 s: crash n2";
  expect(violationAfter(plan)).toBeUndefined();
});

it("a crash that nobody notices is one", () => {
  expect(violationAfter("at 1 s: crash n2\nat 1.3 s: slow n1 by 2", ["crash_unheard"])).toBe(
    "connections_agree",
  );
});
