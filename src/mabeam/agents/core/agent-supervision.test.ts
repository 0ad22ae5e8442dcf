import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { Team } from "#testing/testkit/agents/team.ts";

function createTeam(): Team {
  const team = new Team({ seed: 2, parameters: { nodes: 1, agentsPerNode: 2 } });
  team.run(2 * SECOND_US);
  return team;
}

describe("a suspended agent", () => {
  it("is alive but does no task until it is resumed", () => {
    const team = createTeam();
    team.give({ kind: "suspend_agent", target: "agent_01" });
    team.run(team.nowUs + SECOND_US);
    const tasks = team.agents()[0]?.tasks;
    team.run(team.nowUs + 4 * SECOND_US);
    expect(team.agents()[0]).toMatchObject({ activity: "suspended", tasks });
    team.give({ kind: "resume_agent", target: "agent_01" });
    team.run(team.nowUs + 2 * SECOND_US);
    expect(team.agents()[0]?.tasks).toBeGreaterThan(tasks ?? 0);
  }, 30_000);
});
