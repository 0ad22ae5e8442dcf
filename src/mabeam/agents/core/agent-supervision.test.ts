import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { Team } from "#testing/testkit/agents/team.ts";
import { readDirectory } from "./read-agent.ts";

const QUIET = { stepsPerTask: 1, batchSize: 4, evaluateEveryTasks: 1_000, trialEveryTasks: 0 } as const;

function createTeam(): Team {
  const team = new Team({ seed: 2, nodes: 1, agentsPerNode: 2, learner: QUIET });
  team.run(2 * SECOND_US);
  return team;
}

describe("a suspended agent", () => {
  it("is alive but does no task until it is resumed", () => {
    const team = createTeam();
    team.tell(0, "agent-1", "suspend");
    team.run(team.nowUs + SECOND_US);
    const tasks = team.agents()[0]?.tasks;
    team.run(team.nowUs + 4 * SECOND_US);
    expect(team.agents()[0]).toMatchObject({ activity: "suspended", tasks });
    team.tell(0, "agent-1", "resume");
    team.run(team.nowUs + 2 * SECOND_US);
    expect(team.agents()[0]?.tasks).toBeGreaterThan(tasks ?? 0);
  }, 30_000);
});

describe("an agent that crashes again and again", () => {
  it("uses up the budget of its node's agents only; the layer above brings them back", () => {
    const team = createTeam();
    for (let i = 0; i < 8; i++) {
      team.kill(0, "agent-2");
      team.run(team.nowUs + SECOND_US / 10);
    }
    expect(team.named("otp.supervisor_gave_up").map(({ data }) => data["module"])).toEqual(["agents"]);
    team.run(team.nowUs + 2 * SECOND_US);
    expect(team.agents().map(({ agent }) => agent)).toEqual(["agent-1", "agent-2"]);
  }, 30_000);

  it("stays down when its restart type is temporary", () => {
    const team = new Team({ seed: 2, nodes: 1, agentsPerNode: 1, learner: QUIET, restart: "temporary" });
    team.run(2 * SECOND_US);
    team.kill(0, "agent-1");
    team.run(team.nowUs + 3 * SECOND_US);
    expect(team.agents()).toEqual([]);
    expect(readDirectory(team.nodes[0] as Node)[0]).toMatchObject({ status: "failed", pid: null });
  }, 30_000);
});
