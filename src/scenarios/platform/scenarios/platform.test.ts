// @module-tag slow
// The platform as a user drives it: by plans, read through the dashboard's readers, with every checker on.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readConfiguration } from "#foundation/consensus/index.ts";
import {
  describeAgentEvent,
  type PlatformSample,
  readAgentStates,
  readAgents,
  readConfig,
  readPredictions,
  readProposals,
  readStoredEvents,
  readStoredHistory,
  readTeam,
  summarizePlatform,
  takePlatformSample,
} from "#mabeam/platform/index.ts";
import { variablesOf } from "#mabeam/variables/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "./platform.ts";

const SMALL = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 };

function open(plan: string, parameters: Parameters = SMALL, defects: readonly string[] = []) {
  const inputs = plan === "" ? [] : scriptOf(plan, platform.actions);
  const run = new Run({ ...optionsFor("platform", 1, parameters), inputs, defects });
  const { nodes } = run.world;
  return {
    run,
    nodes,
    until(seconds: number): void {
      run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
      if (defects.length === 0) expect(run.checks.firstViolation).toBeUndefined();
    },
    agent: (name: string) => readAgents(nodes).find(({ agent }) => agent === name),
    hosts: (name: string) => nodes.filter(({ up, names }) => up && names.has(name)).map(({ index }) => index),
    sentences: (query = {}) =>
      readStoredEvents(nodes, { limit: 1_000, ...query }).map((event) => describeAgentEvent(event)),
  };
}

describe("variables", () => {
  test("every agent measures a user's proposal and votes by its measurement", () => {
    const { nodes, until, sentences } = open("at 5 s: propose batch_size = 128", { trialEveryTasks: 0 });
    until(6);
    const [proposal] = readProposals(nodes);
    expect(proposal?.votes).toHaveLength(10);
    for (const { decision, evaluation } of proposal?.votes ?? []) {
      const { currentLoss = 0, proposedLoss = 0, margin = 0 } = evaluation ?? {};
      expect(currentLoss).toBeGreaterThan(0);
      expect(decision).toBe(currentLoss - proposedLoss > margin ? "accept" : "reject");
    }
    // For the same examples a larger batch makes fewer steps, which is worse this early.
    expect(summarizePlatform(nodes).proposals).toEqual([
      { variable: "batch_size", value: 128, by: "user", for: 0, against: 5, outcome: "rejected" },
    ]);
    const story = sentences({ correlation: proposal?.id });
    expect(story[0]).toBe("You proposed batch_size = 128");
    expect(story.filter((text) => text?.includes("votes against batch_size = 128"))).toHaveLength(10);
  });

  test("the summary lists a user's proposal that was refused while another was open", () => {
    const { nodes, until } = open(`
      at 2 s: propose learning_rate = 0.05
      at 2.1 s: propose learning_rate = 0.2
      at 3 s: propose weight_decay = 0.001`);
    until(3.5);
    expect(summarizePlatform(nodes).proposals).toMatchObject([
      { value: 0.05, outcome: "accepted" },
      { variable: "learning_rate", value: 0.2, by: "user", for: 0, against: 0, outcome: "refused" },
      { value: 0.001, outcome: "accepted" },
    ]);
  });

  test("the control equals the team bit for bit until a variable changes, and gets as many examples", () => {
    const { run, nodes, until } = open("at 4 s: propose batch_size = 8");
    const checkpoints = () => [...readAgentStates(nodes).values()].map(({ learnt }) => learnt);
    until(4);
    expect(checkpoints().map(({ tasks }) => tasks > 2)).toEqual([true, true, true]);
    for (const { model, control } of checkpoints()) expect(control.model).toEqual(model);
    until(10);
    for (const { examples, control } of checkpoints()) expect(control.examples).toBe(examples);
    const samples = run.samples.map(({ custom }) => custom as PlatformSample);
    const means = samples.map(
      ({ accuracy, baseline }) => [accuracy?.mean ?? 0, baseline?.mean ?? 1] as const,
    );
    expect(means[0]?.[0]).toBeGreaterThan(0);
    expect(means[0]?.[0]).toBe(means[0]?.[1]);
    expect(means[10]?.[0]).toBeGreaterThan(means[10]?.[1] ?? 1);
  });

  test("a batch larger than a shard, and than a task, is trained on within the same budget", () => {
    const { until, agent } = open("", { batchSize: 256, trialEveryTasks: 0 });
    until(6);
    const { tasks = 0, examples } = agent("agent_01") ?? {};
    expect(tasks).toBeGreaterThan(5);
    expect(examples).toBe(256 * Math.floor((tasks * 96) / 256));
  });

  test("predictions add up to the accuracy that the agent reports", () => {
    const { nodes, until, agent } = open("");
    until(3);
    const { confusion = [], samples = [] } = readPredictions(nodes, "agent_01") ?? {};
    const correct = confusion.reduce((sum, row, label) => sum + (row[label] ?? 0), 0);
    expect(correct / 600).toBe(agent("agent_01")?.accuracy);
    expect(samples.map(({ pixels }) => pixels.length)).toEqual(new Array(10).fill(64));
  });

  test("the history rebuilt from the event stores equals the live one, also after all of them were lost", () => {
    const { nodes, until } = open(`
      at 2 s: propose learning_rate = 0.05
      at 3 s: propose weight_decay = 0.001
      at 4 s: roll back learning_rate
      at 5 s: crash n1 for 1 s
      at 5 s: crash n2 for 1 s
      at 5 s: crash n3 for 1 s`);
    for (const seconds of [4.9, 10]) {
      until(seconds);
      const live = variablesOf(readTeam(nodes)).flatMap(({ spec, history }) =>
        history.map(({ version, value }) => ({ variable: spec.name, version, value })),
      );
      expect(live).toHaveLength(8);
      const rebuilt = readStoredHistory(nodes).variables.flatMap(({ name, versions }) =>
        versions.map((one) => ({ variable: name, ...one })),
      );
      expect(rebuilt).toEqual(live);
    }
  });

  test("a large team batches its votes, and nodes beyond five are Raft learners", () => {
    const parameters = { nodes: 7, agentsPerNode: 3, trialEveryTasks: 0, taskEveryMs: 60_000 };
    const { nodes, until } = open("at 2 s: propose learning_rate = 0.05", parameters);
    until(3.5);
    expect(readConfiguration(nodes)).toMatchObject({ voters: [0, 1, 2, 3, 4], learners: [5, 6] });
    const { state, votes = [], acks } = readTeam(nodes).proposals[0] ?? {};
    expect([state, votes.length, acks?.length]).toEqual(["active", 11, 21]);
    expect(new Set(votes.map(({ index }) => index)).size).toBeLessThan(8);
  });
});

describe("lifecycle", () => {
  test("a stopped agent stays down, and starts again from its state", () => {
    const { until, agent, hosts } = open("at 3 s: stop agent_02 for 3 s");
    until(2.9);
    const before = agent("agent_02")?.tasks ?? 0;
    until(5.9);
    expect([agent("agent_02")?.status, hosts("agent_02")]).toEqual(["stopped", []]);
    until(6.4);
    expect(agent("agent_02")).toMatchObject({ status: "running", node: 1, restarts: 1 });
    expect(agent("agent_02")?.tasks).toBeGreaterThanOrEqual(Math.max(1, before));
  });

  test("a suspended agent neither trains nor votes, also after a crash", () => {
    const { nodes, until, agent } = open(`
      at 2 s: suspend agent_02 for 5 s
      at 3 s: kill n2:agent_02
      at 4 s: propose learning_rate = 0.05`);
    until(2.9);
    const { tasks = 0 } = agent("agent_02") ?? {};
    until(6.9);
    expect(agent("agent_02")).toMatchObject({ status: "suspended", tasks, restarts: 1, vote: null });
    expect(readProposals(nodes)[0]).toMatchObject({ state: "active", needed: 2, for: 2 });
    until(9);
    expect(agent("agent_02")).toMatchObject({
      status: "running",
      applied: { learning_rate: { value: 0.05 } },
    });
    expect(agent("agent_02")?.tasks).toBeGreaterThan(tasks);
    expect(readTeam(nodes).agents["agent_02"]?.isUp).toBe(true);
  });

  test("agents are added, migrated and retired, and impossible requests are refused with the reason", () => {
    const { until, agent, hosts, sentences } = open(`
      at 2 s: add an agent on n3
      at 4 s: migrate agent_01 to n2
      at 5 s: retire agent_02
      at 6 s: start agent_02
      at 6.2 s: resume agent_03
      at 6.4 s: stop agent_77`);
    until(3.9);
    const before = agent("agent_01")?.tasks ?? 0;
    until(4.5);
    expect(agent("agent_01")?.tasks).toBeGreaterThanOrEqual(Math.max(1, before));
    until(7);
    expect(["agent_01", "agent_02", "agent_04"].map(hosts)).toEqual([[1], [], [2]]);
    expect(agent("agent_02")).toBeUndefined();
    expect(agent("agent_04")?.tasks).toBeGreaterThan(3);
    expect(sentences({ type: "roster.changed" })[0]).toBe("Request committed: add agent_04 on n3");
    expect(sentences({ type: "roster.request_refused" })).toEqual([
      "Request refused: cannot start agent_02: it is retired",
      "Request refused: cannot resume agent_03: it is running",
      "Request refused: there is no agent agent_77",
    ]);
  });

  test("an agent that joins late starts from a teammate's model", () => {
    const { until, agent } = open("at 10 s: add an agent", { ...SMALL, learningRate: 0.1 });
    until(10.5);
    expect(agent("agent_04")?.accuracy).toBeGreaterThan(0.6);
  });

  const NODE_LOSS = "at 6 s: crash n3";
  const PARTITION = "at 3 s: partition n3 for 6 s";

  test("a lost node's agent goes on elsewhere from its last replica", () => {
    const { nodes, until, agent } = open(NODE_LOSS);
    until(5.99);
    const { tasks = 0 } = agent("agent_03") ?? {};
    until(6.5);
    expect(agent("agent_03")?.status).toBe("failed");
    until(11);
    expect(agent("agent_03")).toMatchObject({ status: "running", restarts: 1 });
    expect(readAgentStates(nodes).get("agent_03")?.origin?.tasks).toBe(tasks - (tasks % 3));
    expect(takePlatformSample(nodes)).toMatchObject({ running: 3, agents: 3 });
  });

  test("an isolated agent runs twice during the partition, and once after it", () => {
    const { until, agent, hosts } = open(PARTITION);
    until(8.9);
    expect([hosts("agent_03").length, agent("agent_03")?.staleCopies]).toEqual([2, [2]]);
    until(13);
    expect(["agent_01", "agent_02", "agent_03"].map(hosts)).toEqual([[0], [1], [2]]);
  });

  test.each([
    ["agent_ignores_replicas", NODE_LOSS, "agent_resumes_from_replica"],
    ["placement_keeps_fenced_copies", PARTITION, "placement_fenced"],
  ])("the seeded bug %s is caught", (bug, plan, checker) => {
    const { run, until } = open(plan, SMALL, [bug]);
    until(13);
    expect(run.checks.firstViolation?.checker).toBe(checker);
  });
});

describe("settings", () => {
  test("agents follow a user's change, and an invalid one changes nothing", () => {
    const { nodes, until } = open(`
      at 1 s: configure agents.task_interval_ms = 250
      at 2 s: configure agents.task_interval_ms = 1`);
    until(3);
    const before = takePlatformSample(nodes).tasks;
    until(5);
    expect(takePlatformSample(nodes).tasks - before).toBe(3 * 8);
  });

  test("while the config server is down agents use their cache, and queued writes drain afterwards", () => {
    const { nodes, until } = open(`
      at 1 s: suspend n1:config_server for 7 s
      at 5 s: configure agents.replicate_every_tasks = 7`);
    until(7.9);
    expect(readConfig(nodes)).toMatchObject({ queued: 2, drained: 0 });
    expect(readConfig(nodes).cacheHits).toBeGreaterThan(3);
    until(11);
    const { queued, drained, settings } = readConfig(nodes);
    expect([queued, drained]).toEqual([2, 2]);
    expect(settings.find(({ path }) => path === "agents.replicate_every_tasks")).toMatchObject({
      value: 7,
      staleOn: [],
    });
  });
});

test("the summary has exactly the documented fields", () => {
  const { nodes, until } = open("");
  until(3);
  const summary = summarizePlatform(nodes);
  expect(summary).toEqual({
    health: 1,
    objectives: ["training_progress", "accuracy"].map((id) => expect.objectContaining({ id, status: "met" })),
    trials: [],
    rollbacks: [],
    orphans: 0,
    eventsEmitted: summary.eventsStored,
    eventsStored: readStoredEvents(nodes).length,
    accuracy: expect.any(Number),
    baselineAccuracy: summary.accuracy,
    variables: expect.objectContaining({ batch_size: { value: 32, version: 1 } }),
    proposals: [],
    alerts: [],
    config: { cacheHits: 0, queued: 0, drained: 0 },
    replay: { events: summary.eventsStored, gaps: 0, differences: [] },
  });
});
