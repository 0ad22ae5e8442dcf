import { expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { exitFromOutside } from "#beam/kernel/index.ts";
import { createChecks } from "#beam/world/checks.ts";
import { Team } from "#testing/testkit/agents/team.ts";
import { AGENT_DIRECTORY, readAgent } from "../agents/core/index.ts";
import type { AgentVersions } from "./agents-at.ts";
import { variablesChecker } from "./variables-checker.ts";

it("checks a working agent again after a rewind, a proposal or a new version, and not in between", () => {
  const learner = { stepsPerTask: 1, batchSize: 4, evaluateEveryTasks: 1_000, trialEveryTasks: 0 };
  const team = new Team({ seed: 4, nodes: 3, agentsPerNode: 1, learner, initialRate: 0.0005 });
  const checked = new Set<string>();
  const spy = variablesChecker({ id: "spy", title: "", source: "" }, () => ({
    memory: [],
    ofChange: () => undefined,
    ofAgent: ({ agent, applied }) => void checked.add(`${agent} v${applied[0]?.version}`),
  }));
  const checks = createChecks([spy], { nodes: team.nodes });
  team.observer = (node) => checks.afterEvent(node);
  const checkedNext = (): readonly string[] => {
    checked.clear();
    team.run(team.nowUs + 3 * SECOND_US);
    return [...checked].filter((text) => text.startsWith("agent-2"));
  };
  expect(checkedNext()).toContain("agent-2 v1");
  expect(checkedNext()).toEqual([]);
  checks.restore(checks.capture());
  expect(checkedNext()).toEqual(["agent-2 v1"]);
  team.propose(0, "learning_rate", 0.01);
  expect(checkedNext()).toEqual(["agent-2 v1", "agent-2 v2"]);
});

it("has checked every agent's incarnation and versions after every event, through kills and a crash", () => {
  const learner = { stepsPerTask: 1, batchSize: 4, evaluateEveryTasks: 1_000, trialEveryTasks: 0 };
  const team = new Team({ seed: 4, nodes: 3, agentsPerNode: 2, learner, initialRate: 0.0005 });
  const textOf = ({ agent, incarnation, applied }: AgentVersions): string =>
    `${agent} #${incarnation} ${applied.map(({ version }) => version)}`;
  const [checked, missed] = [new Set<string>(), new Set<string>()];
  const spy = variablesChecker({ id: "spy", title: "", source: "" }, () => ({
    memory: [],
    ofAgent: (agent) => void checked.add(textOf(agent)),
  }));
  const checks = createChecks([spy], { nodes: team.nodes });
  team.observer = (node) => {
    checks.afterEvent(node);
    for (const text of team.agents().map(textOf)) if (!checked.has(text)) missed.add(text);
  };
  const agentOnN2 = () => team.nodes[1].processes().find((one) => readAgent(one) !== undefined);
  for (const step of [
    () => undefined,
    () => team.propose(0, "learning_rate", 0.01),
    () => exitFromOutside(team.nodes[1], agentOnN2().pid, "kill", 0),
    () => team.kill(1, AGENT_DIRECTORY),
    () => team.crash(2),
    () => team.boot(team.nodes[2]),
  ]) {
    step();
    team.run(team.nowUs + 2 * SECOND_US);
  }
  expect([...checked].join()).toContain("#3");
  expect([...missed]).toEqual([]);
});
