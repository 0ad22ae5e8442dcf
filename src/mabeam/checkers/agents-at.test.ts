import { expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { createChecks } from "#beam/world/checks.ts";
import { Team } from "#testing/testkit/agents/team.ts";
import { AGENT_DIRECTORY } from "../agents/core/index.ts";
import type { AgentVersions } from "./agents-at.ts";
import { variablesChecker } from "./variables-checker.ts";

it("checks a working agent again after a rewind, a proposal or a new version, and not in between", () => {
  const team = new Team({ seed: 4 });
  const checked = new Set<string>();
  const spy = variablesChecker({ id: "spy", title: "", source: "" }, () => ({
    memory: [],
    ofChange: () => undefined,
    ofAgent: ({ agent, applied }) =>
      void checked.add(`${agent} v${applied.find(({ variable }) => variable === "learning_rate")?.version}`),
  }));
  const checks = createChecks([spy], { nodes: team.nodes });
  team.world.observer = (node) => checks.afterEvent(node);
  const checkedNext = (): readonly string[] => {
    checked.clear();
    team.run(team.nowUs + 3 * SECOND_US);
    return [...checked].filter((text) => text.startsWith("agent_02"));
  };
  expect(checkedNext()).toContain("agent_02 v1");
  expect(checkedNext()).toEqual([]);
  checks.restore(checks.capture());
  expect(checkedNext()).toEqual(["agent_02 v1"]);
  team.propose(0, "learning_rate", 0.01);
  expect(checkedNext()).toEqual(["agent_02 v1", "agent_02 v2"]);
});

it("has checked every agent's incarnation and versions after every event, through kills and a crash", () => {
  const team = new Team({ seed: 4, parameters: { agentsPerNode: 2 } });
  const textOf = ({ agent, incarnation, applied }: AgentVersions): string =>
    `${agent} #${incarnation} ${applied.map(({ version }) => version)}`;
  const [checked, missed] = [new Set<string>(), new Set<string>()];
  const spy = variablesChecker({ id: "spy", title: "", source: "" }, () => ({
    memory: [],
    ofAgent: (agent) => void checked.add(textOf(agent)),
  }));
  const checks = createChecks([spy], { nodes: team.nodes });
  team.world.observer = (node) => {
    checks.afterEvent(node);
    for (const text of team.agents().map(textOf)) if (!checked.has(text)) missed.add(text);
  };
  for (const step of [
    () => undefined,
    () => team.propose(0, "learning_rate", 0.01),
    () => team.kill(1, "agent_03"),
    () => team.kill(1, AGENT_DIRECTORY),
    () => team.crash(2),
    () => team.restart(2),
  ]) {
    step();
    team.run(team.nowUs + 2 * SECOND_US);
  }
  expect([...checked]).toContainEqual(expect.stringContaining("agent_03 #2"));
  // The crashed node's agent has been placed anew.
  expect([...checked]).toContainEqual(expect.stringMatching(/^agent_05 #\d+0001/));
  expect([...missed]).toEqual([]);
});
