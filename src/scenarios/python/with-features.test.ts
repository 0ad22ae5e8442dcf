import { expect, test } from "vitest";
import { readTeam } from "#mabeam/platform/index.ts";
import { scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";
import { PYTHON } from "./model/contract.ts";
import { policyScenario } from "./scenarios/policy.ts";

test("a policy gets another feature's decision as its default, and overrules it", () => {
  const defaults = new Set();
  const call = ({ input, state }) => {
    defaults.add(input.default_decision);
    return { ok: true, steps: 1, result: { decision: "accept" }, state };
  };
  const [policy] = policyScenario({ name: "vote", language: PYTHON, stepBudget: 10, call }).features;
  const role = { beforeVote: (_ctx, agent) => ({ agent, decision: "abstain" }) };
  // By id it would come after the policy.
  const other = { id: "veto", title: "Veto", summary: "", cluster: () => ({ role }) };
  const small = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 };
  const scenario = scenarioNamed("platform").withFeatures([policy, other]).value;
  const { run } = playFeatures(small, "at 1 s: propose learning_rate = 0.00001", 1, { scenario });
  run.advance(2_500_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  expect([...defaults]).toEqual(["abstain"]);
  expect(readTeam(run.world.nodes).variables.learning_rate.value).toBe(0.000_01);
});
