// @module-tag slow

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runSeed } from "#analysis/campaign/seed-run.ts";
import { Run } from "#analysis/run/run.ts";
import { runText } from "#cli/run.ts";
import { readMessageCounts, readRecentMessages } from "#mabeam/agents/own/message-log.ts";
import { readOwnAgents } from "#mabeam/agents/own/readings.ts";
import { defineChecker, defineFeature, exit, isTagged, runScenario } from "../index.ts";
import { clusterOf } from "./define-checker.ts";
import { openScenario, settingsOf } from "./options.ts";
import { definePlatform, listAgents, propose, readVariable, sendToAgent, sendToSelf } from "./platform.ts";
import { loadCode } from "./user-code/load.ts";

const teamOf = (agents, options = {}) =>
  definePlatform({ features: [defineFeature({ id: "team", agents, ...options })] });

async function start(scenario, options = {}) {
  const parameters = { nodes: 3, ...options.parameters };
  return new Run({
    ...settingsOf(await openScenario(scenario, parameters), { ...options, parameters }),
    isLean: false,
  });
}

function advance(run, seconds) {
  run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
  return run;
}

async function runFor(seconds, scenario, options = {}) {
  const run = advance(await start(scenario, { ...options, until: `${seconds}s` }), seconds);
  expect(run.checks.firstViolation).toBeUndefined();
  return run;
}

const statesOf = (run, kind?) => clusterOf(run.world, undefined).agentStates("team", kind);
const sumOf = (run, field) => Object.values(statesOf(run)).reduce((sum, state) => sum + state[field], 0);

/** Each sends its next number to all its peers until 5 s, and counts for itself what it has sent and received. */
const counter = {
  count: 6,
  everyMs: 100,
  state: { steps: 0, sent: 0, got: 0, repeated: 0, newest: {} },
  step(ctx, state, { peers }) {
    if (ctx.now() > 5e6) return state;
    for (const peer of peers) sendToAgent(ctx, peer, state.steps);
    return { ...state, steps: state.steps + 1, sent: state.sent + peers.length };
  },
  onMessage: (_ctx, number, state, { from }) => ({
    ...state,
    got: state.got + 1,
    repeated: state.repeated + Number(number <= (state.newest[from] ?? -1)),
    newest: { ...state.newest, [from]: number },
  }),
};

describe("the facts of the learning agents", () => {
  it("reads all facts, and its checker may change what agentStates gives", async () => {
    const onStart = (_ctx, _state, agent) => [agent.kind, agent.peers, agent.from, Object.keys(agent)];
    const sizes = new Set();
    const check = (cluster) => {
      const states = cluster.agentStates("team");
      sizes.add(Object.keys(states).length);
      delete states.agent_01;
    };
    const checkers = [defineChecker({ id: "deletes", fromMs: 900, check })];
    const features = [defineFeature({ id: "team", agent: { state: null, onStart }, checkers })];
    const run = await runFor(1.5, definePlatform({ features }), { parameters: { nodes: 1 } });
    const listed = ["name", "index", "kind", "peers", "from", "tasks", "accuracy", "validationLoss"];
    expect(statesOf(run).agent_01).toEqual([null, ["agent_02"], null, listed]);
    expect([...sizes]).toEqual([2]);
  });
});

describe("a team of one's own", () => {
  it("begins when all have joined, knows kinds and senders, and loses no greeting", async () => {
    const greeter = {
      count: "greeters",
      init(ctx, { peers }) {
        sendToAgent(ctx, peers, "validate");
        return [];
      },
      onMessage: (_ctx, message, heard, { from }) =>
        message === "validate" ? [...heard, from].sort() : heard,
    };
    const host = { init: (ctx, { kind }) => [kind, listAgents(ctx, "greeter")], onMessage: () => undefined };
    const run = await runFor(2, teamOf({ host, greeter }, { parameters: { greeters: 2 } }), {
      parameters: { greeters: 3 },
    });
    expect(statesOf(run, "host")).toEqual({ agent_01: ["host", ["agent_02", "agent_03", "agent_04"]] });
    expect(statesOf(run, "greeter")).toEqual({
      agent_02: ["agent_03", "agent_04"],
      agent_03: ["agent_02", "agent_04"],
      agent_04: ["agent_02", "agent_03"],
    });
    expect(readMessageCounts(run.world)).toEqual({ sent: 9, delivered: 9, underWay: 0, lost: 0 });
    expect(JSON.stringify(run.world.scenario.summarize(run.world.nodes, run.world))).not.toMatch(
      /digit|accuracy|train|learning/i,
    );
  });

  it("calls no message lost while it is only under way, also to a paused node or in a clogged link", async () => {
    const faults = ["at 2 s: pause n2 for 400 ms", "at 3 s: clog n1 -> n3 for 400 ms"];
    const run = await start(teamOf({ counter }), { faults, until: "6s" });
    let mostUnderWay = 0;
    for (let seconds = 0.5; seconds < 6; seconds += 0.037) {
      const { lost, underWay } = readMessageCounts(advance(run, Math.round(seconds * 1e3) / 1e3).world);
      expect(lost).toBe(0);
      mostUnderWay = Math.max(mostUnderWay, underWay);
    }
    expect(mostUnderWay).toBeGreaterThan(20);
    expect(sumOf(run, "got")).toBe(sumOf(run, "sent"));
  });

  it("keeps the state of an agent whose node is lost, and counts the messages that never arrived", async () => {
    const run = await start(teamOf({ counter }), { faults: "at 3 s: crash n3", until: "8s" });
    const before = statesOf(advance(run, 2.999))["agent_06"];
    const down = readOwnAgents(advance(run, 3.5).world.nodes)[5];
    expect([down.status, down.fields.steps]).toEqual(["failed", before.steps]);
    expect(readRecentMessages(run.world, 3.5e6, 300_000).filter(({ to }) => to === "agent_06")).toSatisfy(
      (messages) => messages.length > 0 && messages.every(({ state }) => state === "lost"),
    );
    expect(statesOf(advance(run, 8))["agent_06"].steps).toBeGreaterThanOrEqual(before.steps);
    expect(before.steps).toBeGreaterThan(15);
    const missing = sumOf(run, "sent") - sumOf(run, "got");
    expect(missing).toBeGreaterThan(100);
    expect(readMessageCounts(run.world)).toMatchObject({ lost: missing, underWay: 0 });
  });

  it("follows an agent that moves, and gives an added agent the most numerous kind", async () => {
    const faults = ["at 1500 ms: migrate agent_01 to n3", "at 2 s: add an agent"];
    const run = await runFor(
      6,
      teamOf({ idle: { onMessage: () => undefined, state: { sent: 0, got: 0 } }, counter }),
      { faults },
    );
    const { agent_02: second, agent_08: added } = statesOf(run, "counter");
    expect(added.newest.agent_02).toBe(second.steps - 1);
    expect(readMessageCounts(run.world).lost).toBeLessThan(12);
  });

  it("delivers each message at most once and in order, when links duplicate and reorder", async () => {
    const faults = "at 1500 ms: disturb n1 -> n2, copies 50%, reordering 300 ms for 2 s";
    const run = await runFor(6, teamOf({ counter }), { faults });
    expect(sumOf(run, "repeated")).toBe(0);
    expect(readMessageCounts(run.world).lost).toBe(sumOf(run, "sent") - sumOf(run, "got"));
    expect(run.world.network.peek(0, 1).duplicated).toBeGreaterThan(20);
  });

  it("has two copies of an agent in a partition, and discards the work of the isolated one", async () => {
    const walker = {
      count: 3,
      everyMs: 100,
      state: { steps: 0 },
      step: (_ctx, { steps }) => ({ steps: steps + 1 }),
    };
    const run = await start(teamOf({ walker }), { faults: "at 2 s: cut off n1 for 5 s", until: "10s" });
    const [{ fields, isolatedCopies }] = readOwnAgents(advance(run, 6.9).world.nodes);
    const behind = isolatedCopies[0].fields.steps - fields.steps;
    expect(behind).toBeGreaterThan(15);
    expect(statesOf(run)["agent_01"]).toEqual(fields);
    const { agent_01: healed, agent_02: undisturbed } = statesOf(advance(run, 10));
    expect(undisturbed.steps - healed.steps).toBeGreaterThanOrEqual(behind - 1);
    expect(readOwnAgents(run.world.nodes)[0].isolatedCopies).toEqual([]);
  });

  it("takes no steps while suspended, and reaches the same hash and counts after a rewind", async () => {
    const run = await start(teamOf({ counter }), { faults: "at 2 s: suspend agent_01", until: "4s" });
    const middle = advance(run, 2.5).capture();
    const steps = statesOf(run)["agent_01"].steps;
    const end = [advance(run, 4).world.hash(), readMessageCounts(run.world)];
    expect(statesOf(run)["agent_01"].steps).toBe(steps);
    run.restore(middle);
    expect([advance(run, 4).world.hash(), readMessageCounts(run.world)]).toEqual(end);
  });

  it("hands a fault's junk to no callback, and keeps its pace after a doubled timer", async () => {
    const walker = {
      count: 2,
      everyMs: 100,
      state: { steps: 0, got: 0 },
      step: (_ctx, state) => ({ ...state, steps: state.steps + 1 }),
      onMessage: (_ctx, _message, state) => ({ ...state, got: state.got + 1 }),
    };
    const faults = [
      ...[900, 1_100, 1_300].map((ms) => `at ${ms} ms: double 1 messages to n1:agent_01`),
      "at 1500 ms: flood n1:agent_01 with 3 messages",
      "at 1500 ms: send n1:agent_01 one message, unknown",
    ];
    const run = await runFor(2, teamOf({ walker }), { faults, parameters: { nodes: 1 } });
    const { agent_01: disturbed, agent_02: other } = statesOf(run);
    expect([disturbed.got, Math.abs(disturbed.steps - other.steps) <= 1]).toEqual([0, true]);
  });

  it("counts as lost the messages to an agent that was stopped before it joined", async () => {
    const faults = ["at 0 s: crash n3", "at 700 ms: stop agent_03"];
    const run = await runFor(6, teamOf({ counter: { ...counter, count: 3 } }), { faults });
    expect(readMessageCounts(run.world)).toMatchObject({ lost: sumOf(run, "steps"), underWay: 0 });
    expect(sumOf(run, "steps")).toBeGreaterThan(10);
  });

  it("votes by the agents' own code, and tells the proposer the outcome", async () => {
    const mayor = {
      state: [],
      onStart: (ctx) => sendToSelf(ctx, 100, "trial"),
      onMessage(ctx, message, told) {
        if (told.length < 2) propose(ctx, "tax", told.length === 0 ? 0.9 : 0.2);
        return [
          ...told,
          isTagged(message, "decided") ? [message[1].isAccepted, readVariable(ctx, "tax")] : message,
        ];
      },
    };
    const citizen = {
      count: 4,
      onVote: (_ctx, { changes }) => ({ decision: changes[0].to < 0.5 ? "accept" : "reject" }),
    };
    const variables = [{ name: "tax", type: "float", min: 0, max: 1, initial: 0 }];
    const run = await runFor(3, teamOf({ mayor, citizen }, { variables }));
    expect(statesOf(run)["agent_01"]).toEqual(["trial", [false, 0], [true, 0.2]]);
  });
});

describe("a behaviour of the learning agents", () => {
  const greeting = {
    state: 0,
    keep: "checkpoint",
    mayTrain: () => false,
    onStart(ctx, count, { peers }) {
      if (count === 0) for (const peer of peers) sendToAgent(ctx, peer, "hello");
    },
    onMessage: (_ctx, message, count) => count + Number(message === "hello"),
  };
  const scenario = definePlatform({ features: [defineFeature({ id: "team", agent: greeting })] });
  const options = { parameters: { agentsPerNode: 1, trialEveryTasks: 0 }, faults: "at 2 s: crash n3" };

  it("holds early messages until the team has joined, and survives its node without a task", async () => {
    expect(statesOf(await runFor(6, scenario, options))).toEqual({
      agent_01: 2,
      agent_02: 2,
      agent_03: 2,
    });
  });
});

describe("a mistake", () => {
  const fileWith = (callbacks) =>
    loadCode({
      fileName: "model.ts",
      text: `import { call, defineFeature } from "mabeam-live";
        import { definePlatform, listAgents, propose, sendToAgent } from "mabeam-live/platform";
        const trader = { count: 2, state: { coins: 5 },
          ${callbacks} };
        export default definePlatform({ features: [defineFeature({ id: "team", agents: { trader } })] });`,
    });

  it.each([
    ["step: (ctx, state) => state.purse.coins", /in step at model.ts:4: TypeError/],
    [
      'step: (ctx) => sendToAgent(ctx, "agent_7", 1)',
      /in step at model.ts:4: there is no agent "agent_7"; the agents are agent_01 to agent_02/,
    ],
    [
      'step: (ctx) => ctx.send("agent_02", 1)',
      /in step at model.ts:4: .* use sendToAgent\(ctx, "agent_02", message\)/,
    ],
    ['onStart: (ctx) => { listAgents(ctx, "tradr"); }', /in onStart at model.ts:4: .*did you mean trader/],
    [
      'onStart: (ctx) => propose(ctx, "tax", 1)',
      /in onStart at model.ts:4: propose: there is no variable "tax"/,
    ],
    ['*step(ctx) { yield* call(ctx, "config_server", "get"); }', /in step.*: step must not wait/],
    ["step: () => ({ seen: new Set() })", /in step: a Set cannot be part of a term/],
    [
      "step: (ctx, s, { peers }) => sendToAgent(ctx, peers[0], new Map())",
      /in step at model.ts:4: .*a Map cannot be part of a term/,
    ],
    ["step() { for (;;) {} }", /in step at model.ts:4: endless loop/],
    [
      "step: (ctx, s, { peers }) => sendToAgent(ctx, peers[0], 1)",
      /in onMessage: it got a message from agent_0., but has no onMessage/,
    ],
    [
      "onStart: (ctx, s, { peers }) => sendToAgent(ctx, peers[0], 1), onMessage(ctx, m, s, { from }) { sendToAgent(ctx, from, 1); sendToAgent(ctx, from, 1); }",
      /in onMessage at model.ts:4: it sent more than 2000 messages within one second/,
    ],
  ])("in %s fails the run, with agent, callback, line and reason", async (callbacks, expected) => {
    const { checker, text } = advance(await start(fileWith(callbacks), { parameters: { nodes: 1 } }), 3)
      .checks.firstViolation;
    expect([checker, text]).toEqual([
      "agents_run",
      expect.stringMatching(/^agent_0[12] \(trader\) failed in /),
    ]);
    expect(text).toMatch(expected);
  });

  it("is no exit, which restarts the agent from its last state and sends nothing", async () => {
    const quitter = {
      count: 2,
      everyMs: 400,
      state: { steps: 0, got: 0 },
      step(ctx, state, { peers }) {
        sendToAgent(ctx, peers[0], "hello");
        return state.steps === 1 && ctx.now() < 2e6 ? exit("enough") : { ...state, steps: state.steps + 1 };
      },
      onMessage: (_ctx, _message, state) => ({ ...state, got: state.got + 1 }),
    };
    const run = await runFor(3, teamOf({ quitter }), { parameters: { nodes: 1 } });
    expect(readOwnAgents(run.world.nodes).every(({ restarts }) => restarts > 0)).toBe(true);
    expect(readMessageCounts(run.world).sent).toBe(sumOf(run, "steps"));
  });

  it.each([
    [{ state: 0, step: () => 0 }, /must name each kind of agent/],
    [{ a: { count: 201 } }, /1 to 200 agents; this one would have 201/],
    [{ a: { count: "size" } }, /"size", which is not among the feature's parameters/],
    [{ a: { everyMs: 0, step: () => 0 } }, /everyMs must be a number from 10/],
    [{ a: { onMesage: () => 0 } }, /onMessage/],
  ])("in the definition %j is refused", (agents, expected) => {
    expect(() => teamOf(agents)).toThrow(expected);
  });
});

it("gives a checker the agents' present states after every event, through a kill, a partition and a rewind", async () => {
  let run: Run;
  const answers = new Set();
  const check = (cluster) => {
    const states = cluster.agentStates("team");
    answers.add(states);
    return JSON.stringify(states) === JSON.stringify(statesOf(run)) ? undefined : "stale";
  };
  const walker = { count: 3, state: 0, step: (_ctx, steps) => steps + 1 };
  const faults = ["at 1500 ms: kill n1:agent_01", "at 2 s: cut off n2 for 3500 ms", "at 6500 ms: crash n3"];
  run = await start(teamOf({ walker }, { checkers: [defineChecker({ id: "fresh", check })] }), {
    faults,
    until: "7s",
  });
  const early = advance(run, 1.2).capture();
  expect(advance(run, 7).checks.firstViolation).toBeUndefined();
  expect(answers.size).toBeLessThan(80);
  run.restore(early);
  expect(advance(run, 2).checks.firstViolation).toBeUndefined();
});

describe("a checker that waits", () => {
  it("is named in the verdict of a run that ends before its time", async () => {
    const checkers = [defineChecker({ id: "late", fromMs: 5_000, check: () => "never right" })];
    const report = await runScenario(teamOf({ idle: {} }, { checkers }), {
      until: "1s",
      parameters: { nodes: 1 },
    });
    expect(runText({ report, name: "platform", wallMs: 0, isHashWrong: false })).toContain(
      "finished without checking late\n  not checked  late: it is checked only from 5 s on",
    );
  });

  const seedOf = async (checker, seed) => {
    const scenario = teamOf(
      { counter: { ...counter, everyMs: 1_000 } },
      { checkers: [defineChecker(checker)] },
    );
    const settings = settingsOf(await openScenario(scenario, { nodes: 3 }), { parameters: { nodes: 3 } });
    return runSeed({
      ...settings,
      seed,
      faultsUs: 3e6,
      healthyUs: 1e6,
      meanGapUs: 500_000,
      kinds: ["node", "network"],
    });
  };

  it.each([1, 2, 3])(
    "compares in seed %i of a campaign, on the file's team, once the cluster has healed",
    async (seed) => {
      const check = (cluster) => `${Object.keys(cluster.agentStates("team")).length} agents`;
      const { violation, inputs } = await seedOf(
        { id: "late", fromMs: 3_000, healthyForMs: 2_000, check },
        seed,
      );
      expect([violation.checker, violation.text]).toEqual(["late", "6 agents"]);
      expect(violation.atUs - inputs.at(-1).atUs).toBeGreaterThanOrEqual(2e6);
      expect(inputs.filter(({ action }) => action.kind.endsWith("_agent"))).toEqual([]);
    },
  );

  it("prolongs a seed until its time, and fails one in which it found nothing to compare", async () => {
    const check = (cluster) => void cluster.agentStates("misspelt");
    const { violation } = await seedOf({ id: "late", fromMs: 20_000, check }, 1);
    expect(violation.atUs).toBeGreaterThanOrEqual(20e6);
    expect(violation.text).toMatch(/^it was not compared: .*misspelt/);
  });
});

it("keeps the coins of the guide's first model in TypeScript", async () => {
  const [, text] = /```ts\n(.*?)```/s.exec(readFileSync("docs/agents.md", "utf8"));
  const run = await runFor(3, loadCode({ fileName: "guide.ts", text }));
  const purses = Object.values(clusterOf(run.world, undefined).agentStates("trade"));
  const { sent, underWay } = readMessageCounts(run.world);
  expect(sent).toBeGreaterThan(30);
  expect(purses.reduce((sum, { coins }) => sum + coins, underWay)).toBe(50);
});
