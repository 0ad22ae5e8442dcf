// @module-tag slow

import { expect, it } from "vitest";
import { type RunOptions, runScenario } from "../index.ts";

async function notApplicable(scenario: string, options: RunOptions): Promise<readonly string[]> {
  const { invariants } = await runScenario(scenario, options);
  return invariants.filter(({ applicable }) => applicable === false).map(({ id }) => id);
}

it("the rule of one protocol is applicable only once that protocol has decided", async () => {
  const rules = ["weighted_cap_holds", "refinement_stops_by_rule", "hierarchy_counts_each_once"];
  const idleUnder = async (protocol: string): Promise<readonly string[]> => {
    const parameters = { nodes: 3, agentsPerNode: 1, protocol };
    const idle = await notApplicable("platform", { until: "6s", parameters });
    expect(idle).not.toContain("variables_votes_count_once");
    return rules.filter((id) => idle.includes(id));
  };
  expect(await idleUnder("majority")).toEqual(rules);
  expect(await idleUnder("weighted")).toEqual(rules.slice(1));
});

it("the rule of restarts is applicable only after one, and Raft's rules of membership only after a change", async () => {
  const calm = await notApplicable("consensus-five", { until: "1s" });
  expect(calm).toEqual(expect.arrayContaining(["restart_intensity", "raft_one_pending_configuration"]));
  expect(calm).not.toContain("raft_election_safety");
  const faults = "at 500 ms: kill n1:consensus";
  expect(await notApplicable("consensus-five", { until: "1s", faults })).not.toContain("restart_intensity");
  expect(await notApplicable("joint-consensus", { until: "10s" })).not.toContain(
    "raft_one_pending_configuration",
  );
});
