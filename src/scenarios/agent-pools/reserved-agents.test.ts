// @module-tag slow

import { expect, test } from "vitest";
import { RESERVED_AGENTS, readTeam } from "#mabeam/platform/index.ts";
import { platformAfter } from "#testing/testkit/sim/run-with-features.ts";

test("scaling the pools down leaves the agents that another feature has reserved", () => {
  const stoppedWith = (reserved) => {
    const run = platformAfter(
      3,
      { with: "agent-pools", nodes: 3, agentsPerNode: 3, trialEveryTasks: 0 },
      { plan: "at 1 s: scale the pools to 1", own: { hooks: () => reserved.map(RESERVED_AGENTS.add) } },
    );
    expect(run.checks.firstViolation).toBeUndefined();
    return readTeam(run.world.nodes).roster.flatMap(({ agent, desired }) =>
      desired === "stopped" ? agent : [],
    );
  };
  const [first] = stoppedWith([]);
  expect(first).toBeDefined();
  const stopped = stoppedWith([first]);
  expect(stopped).not.toContain(first);
  expect(stopped.length).toBeGreaterThan(0);
});
