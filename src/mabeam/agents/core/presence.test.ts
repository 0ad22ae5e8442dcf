import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { readRegistry } from "#foundation/registry/index.ts";
import { Team, type TeamOptions } from "#testing/testkit/agents/team.ts";
import { EXPERIMENTS } from "./experiment-turn.ts";
import { AGENT_NAMES } from "./presence.ts";

/** Two agents on each of three nodes. */
function registered(parameters: TeamOptions["parameters"] = {}): Team {
  const team = new Team({ seed: 6, parameters: { agentsPerNode: 2, ...parameters } });
  team.run(2 * SECOND_US);
  return team;
}

function entriesOf(node: Node | undefined, namespace: string) {
  const entries = node === undefined ? [] : (readRegistry(node)?.entries ?? []);
  return entries.filter((entry) => entry.namespace === namespace);
}

describe("an agent in the process registry of its node", () => {
  it("is there under its name, with what it can do and its incarnation", () => {
    const { nodes } = registered();
    for (const node of nodes) {
      const entries = entriesOf(node, AGENT_NAMES);
      const names = entries.map(({ key }) => key).sort();
      expect(names).toEqual([1, 2].map((i) => `agent_0${2 * node.index + i}`));
      for (const { key, pid } of entries) expect(pid).toBe(node.names.get(key));
    }
    expect(entriesOf(nodes[1], AGENT_NAMES)[0]?.metadata).toEqual({
      capabilities: ["model_training", "hyperparameter_optimization"],
      incarnation: 1,
    });
  });

  it("that is restarted is there before it is ready, as its next incarnation", () => {
    const team = registered();
    const [node] = team.nodes;
    team.kill(0, "agent_01");
    team.runUntil(
      () => team.named("agent.started").some(({ data }) => data["incarnation"] === 2),
      3 * SECOND_US,
    );
    const entry = entriesOf(node, AGENT_NAMES).find(({ key }) => key === "agent_01");
    expect([entry?.pid, entry?.metadata["incarnation"]]).toEqual([node?.names.get("agent_01"), 2]);
  });

  it("enters itself again when the registry has lost its tables, without being restarted", () => {
    const team = registered();
    const before = entriesOf(team.nodes[2], AGENT_NAMES).map(({ pid }) => pid);
    team.kill(2, "registry_tables");
    team.run(team.nowUs + 1_000);
    expect(entriesOf(team.nodes[2], AGENT_NAMES)).toEqual([]);
    team.run(team.nowUs + SECOND_US);
    const after = entriesOf(team.nodes[2], AGENT_NAMES).map(({ pid }) => pid);
    expect(new Set(after)).toEqual(new Set(before));
  });
});

describe("the turn to experiment", () => {
  it("is had by one agent of a node at a time, freed by its end, and refused meanwhile", () => {
    const team = registered({ trialEveryTasks: 1, taskEveryMs: 100 });
    let holders = 0;
    team.world.observer = (node) => {
      holders = Math.max(holders, entriesOf(node, EXPERIMENTS).length);
    };
    team.run(team.nowUs + 4 * SECOND_US);
    const freed = team.named("registry.unregistered").filter(({ data }) => data["namespace"] === EXPERIMENTS);
    expect(holders).toBe(1);
    expect(team.named("agent.trial_finished").length).toBeGreaterThan(5);
    expect(freed.length).toBeGreaterThan(5);
    expect(new Set(freed.map(({ data }) => data["cause"]))).toEqual(new Set(["down"]));
    expect(team.named("registry.name_taken").length).toBeGreaterThan(0);
  });
});
