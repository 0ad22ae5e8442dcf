// @module-tag slow

import { beforeAll, describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { Team, type TeamOptions } from "#testing/testkit/agents/team.ts";
import { readDirectory } from "./read-agent.ts";

function quietTeam(options: Partial<TeamOptions> = {}): Team {
  return new Team({ seed: 1, ...options });
}

function ready(team: Team, agents: number): void {
  team.runUntil(() => {
    const applied = team.agents().filter((agent) => agent.applied.length > 0 && agent.tasks > 0);
    return applied.length === agents && team.leader() >= 0;
  }, 10 * SECOND_US);
}

function settled(team: Team, node: number): void {
  team.runUntil(
    () => {
      const state = team.newest(node)?.state;
      return state === "settled" || state === "rejected" || state === "expired";
    },
    team.nowUs + 40 * SECOND_US,
  );
}

describe("a team of ten on five nodes", () => {
  const team = new Team({
    seed: 5,
    parameters: {
      nodes: 5,
      agentsPerNode: 2,
      learningRate: 0.002,
      momentum: 0.9,
      batchSize: 16,
      examplesPerTask: 128,
      trialEveryTasks: 4,
    },
  });
  beforeAll(() => team.run(40 * SECOND_US), 120_000);

  it("agrees on better learning rates than the one it started with, one version after the other", () => {
    const versions = team.rate(0)?.history ?? [];
    expect(versions.length).toBeGreaterThanOrEqual(3);
    expect(versions.map(({ version }) => version)).toEqual(versions.map((_, i) => i + 1));
    expect(team.rate(0)?.value).toBeGreaterThan(0.002);
  });

  it("learns to read digits nobody trained on", () => {
    const accuracies = team.agents().map(({ lastAccuracy }) => lastAccuracy ?? 0);
    expect(accuracies).toHaveLength(10);
    expect(Math.min(...accuracies)).toBeGreaterThan(0.85);
  });

  it("ends with every agent on the same version", () => {
    expect(new Set(team.versionsInUse()).size).toBe(1);
  });

  it("tells every opened, decided and activated proposal once", () => {
    const opened = team.named("variables.proposal_opened").map(({ data }) => data["number"]);
    expect(opened).toEqual(opened.map((_, i) => i + 1));
    const ofRate = team
      .named("variables.activated")
      .filter(({ data }) => data["variable"] === "learning_rate");
    const activated = team
      .rate(0)
      ?.history.filter(({ version, rollback }) => version > 1 && rollback === null);
    expect(ofRate.map(({ data }) => data["version"])).toEqual(activated?.map(({ version }) => version));
  });
});

describe("a person's proposal", () => {
  it("is measured by every agent and accepted when it is better", () => {
    const team = quietTeam({ parameters: { examplesPerTask: 128 } });
    ready(team, 3);
    team.propose(2, "learning_rate", 0.01);
    team.runUntil(() => team.newest(0)?.state === "settled", team.nowUs + 20 * SECOND_US);
    expect(team.newest(0)).toMatchObject({
      proposer: "person",
      changes: [{ variable: "learning_rate", value: 0.01, version: 2 }],
    });
    const votes = team.newest(0)?.votes ?? [];
    expect(votes.filter(({ decision }) => decision === "accept").length).toBeGreaterThanOrEqual(2);
    for (const { score, decision } of votes) if (decision === "accept") expect(score).toBeGreaterThan(0);
    expect(team.versionsInUse()).toEqual([2, 2, 2]);
  }, 60_000);

  it("is rejected when the agents measure it to be worse", () => {
    const team = quietTeam({ parameters: { learningRate: 0.05 } });
    ready(team, 3);
    team.propose(0, "learning_rate", 0.00001);
    settled(team, 0);
    expect(team.newest(0)?.state).toBe("rejected");
    expect(team.rate(0)?.version).toBe(1);
  }, 60_000);

  it("is refused with a sentence when the value does not fit", () => {
    const team = quietTeam();
    ready(team, 3);
    team.propose(0, "learning_rate", 3);
    team.propose(1, "colour", "red");
    team.runUntil(() => team.named("variables.proposal_refused").length === 2, team.nowUs + 5 * SECOND_US);
    expect(
      team
        .named("variables.proposal_refused")
        .map(({ data }) => data["reason"])
        .sort(),
    ).toEqual([
      "learning_rate must be between 1e-5 and 1; 3 is above",
      'there is no variable "colour"; there are: batch_size, learning_rate, max_learning_rate, momentum, weight_decay',
    ]);
  }, 60_000);
});

describe("an agent that is killed", () => {
  it("comes back as its next incarnation with what it had learnt and the versions it had applied", () => {
    const team = quietTeam();
    ready(team, 3);
    team.run(team.nowUs + 3 * SECOND_US);
    const before = team.agents()[1];
    team.kill(1, "agent_02");
    team.run(team.nowUs + SECOND_US / 10);
    const after = team.agents()[1];
    expect(after).toMatchObject({ agent: "agent_02", incarnation: 2, applied: before?.applied });
    expect(after?.tasks).toBeGreaterThanOrEqual((before?.tasks ?? 0) - 1);
    expect(team.named("agent.failed").at(-1)?.data).toMatchObject({ agent: "agent_02", reason: "killed" });
    expect(team.named("agent.restored").at(-1)?.data).toMatchObject({ agent: "agent_02", from: "memory" });
    const [entry] = readDirectory(team.nodes[1] as (typeof team.nodes)[number]);
    expect(entry).toMatchObject({ status: "running", incarnation: 2, restarts: 1, lastReason: "killed" });
  }, 60_000);

  it("stays in the electorate of an open proposal only as who it was, and votes on the next one", () => {
    const team = quietTeam();
    ready(team, 3);
    team.propose(0, "learning_rate", 0.01);
    team.runUntil(() => team.newest(1) !== undefined, team.nowUs + 5 * SECOND_US);
    team.kill(1, "agent_02");
    settled(team, 0);
    const elector = team.newest(0)?.electorate[1];
    expect(elector).toMatchObject({ agent: "agent_02" });
    expect(team.view(0)?.agents["agent_02"]).toMatchObject({ agent: "agent_02", incarnation: 2, isUp: true });
  }, 60_000);
});

describe("a node that is lost", () => {
  it("has its agents marked as down by the leader and, when it returns, restores them from its disk", () => {
    const team = quietTeam();
    ready(team, 3);
    team.run(team.nowUs + 4 * SECOND_US);
    const victim = (team.leader() + 1) % 3;
    const name = `agent_0${victim + 1}`;
    const before = team.agents().find(({ agent }) => agent === name);
    team.crash(victim);
    const other = (victim + 1) % 3;
    const known = () => team.view(other)?.agents[name];
    team.runUntil(() => known()?.isUp === false, team.nowUs + 5 * SECOND_US);
    team.restart(victim);
    team.runUntil(() => known()?.isUp === true, team.nowUs + 10 * SECOND_US);
    expect(known()?.incarnation).toBeGreaterThan(before?.incarnation);
    expect(team.named("agent.restored").at(-1)?.data).toMatchObject({ agent: name, from: "disk" });
    const after = team.agents().find(({ agent }) => agent === name);
    expect(after?.tasks).toBeGreaterThanOrEqual((before?.tasks ?? 0) - 6);
  }, 60_000);
});

describe("a partition", () => {
  it("lets only the majority go on, and after it heals everybody has the same versions", () => {
    const team = new Team({ seed: 3, parameters: { nodes: 5 } });
    ready(team, 5);
    team.partition([0, 1]);
    team.run(team.nowUs + 4 * SECOND_US);
    team.propose(0, "learning_rate", 0.3);
    team.propose(3, "learning_rate", 0.01);
    team.run(team.nowUs + 6 * SECOND_US);
    expect(team.newest(0)).toBeUndefined();
    expect(team.rate(0)?.version).toBe(1);
    expect(team.newest(3)).toMatchObject({ changes: [{ value: 0.01 }] });
    team.heal();
    team.run(team.nowUs + 15 * SECOND_US);
    const versions = team.nodes.map((_, i) => team.rate(i)?.history);
    for (const history of versions) expect(history).toEqual(versions[0]);
    expect(new Set(team.versionsInUse()).size).toBe(1);
  }, 60_000);
});

describe("the loss of a server", () => {
  it.each(["consensus", "variables", "agent_states", "agent_directory"])(
    "%s is survived at any point of a vote",
    (name) => {
      for (const waitUs of [1_000, 20_000, 60_000, 150_000]) {
        const team = quietTeam({ seed: waitUs });
        ready(team, 3);
        const leader = team.leader();
        team.propose((leader + 1) % 3, "learning_rate", 0.01);
        team.run(team.nowUs + waitUs);
        team.kill(leader, name);
        settled(team, leader);
        team.run(team.nowUs + 5 * SECOND_US);
        expect(team.newest(leader)?.state).not.toBe("open");
        const version = team.rate(leader)?.version;
        expect(team.versionsInUse()).toEqual([version, version, version]);
      }
    },
    120_000,
  );
});
