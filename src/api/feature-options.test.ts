// @module-tag slow

import { describe, expect, it } from "vitest";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { readAgentStates } from "#mabeam/platform/index.ts";
import {
  type AgentBehaviour,
  defineChecker,
  defineFeature,
  defineServer,
  exit,
  findFailingSeed,
  runScenario,
  started,
} from "../index.ts";
import { clusterOf } from "./define-checker.ts";
import { definePlatform, emitAgentEvent, readParameter, recordMetric } from "./platform.ts";
import { runPlatform, scripted } from "./testkit/platform.ts";

const server = defineServer<number>("tally", { init: () => started(0) });
const platformOf = (options: object) =>
  definePlatform({ features: [defineFeature({ id: "mine", ...options })] });
const withAction = (name: string, action: object) => ({
  services: [{ server, actions: { [name]: { run: () => 0, ...action } } }],
});

describe("agent behaviour", () => {
  const counting = (keep: "live" | "checkpoint"): AgentBehaviour<number> => ({
    state: 0,
    keep,
    only: ({ index }) => index !== 2,
    onStart: (_ctx, count) => count + 100,
    afterTask: (_ctx, count) => count + 1,
  });

  it("runs in the chosen agents, and keeps only checkpointed state across a crash and a move", async () => {
    const features = (["live", "checkpoint"] as const).map((keep) =>
      defineFeature({ id: keep, agent: counting(keep) }),
    );
    const faults = ["at 3500 ms: kill n1:agent_01", "at 3500 ms: migrate agent_02 to n3"];
    const { run } = await runPlatform(definePlatform({ features }), { until: "7s", faults });
    const cluster = clusterOf(run.world, undefined);
    const tasks = (agent: string): number => readAgentStates(run.world.nodes).get(agent)?.learnt.tasks ?? 0;
    expect(cluster.agentStates("checkpoint")).toEqual({
      agent_01: 200 + tasks("agent_01"),
      agent_02: 200 + tasks("agent_02"),
    });
    expect(cluster.agentStates<number>("live")["agent_01"]).toBeGreaterThan(100);
    expect(cluster.agentStates<number>("live")["agent_01"]).toBeLessThan(100 + tasks("agent_01"));
  });

  it("can stop the training, but cannot swallow the platform's messages", async () => {
    const agent: AgentBehaviour<number> = {
      state: 0,
      mayTrain: (_ctx, _state, { index }) => index !== 0,
      onMessage: (_ctx, _message, count) => count + 1,
    };
    const { run } = await runPlatform(platformOf({ agent }), {
      until: "4s",
      faults: "at 2 s: propose learning_rate = 0.02",
    });
    const agents = [...readAgentStates(run.world.nodes).values()];
    expect(agents.map(({ learnt, votes }) => [learnt.tasks > 0, votes.length])).toEqual([
      [false, 1],
      [true, 1],
      [true, 1],
    ]);
  });
});

describe("actions", () => {
  const add = {
    fields: { amount: { initial: 1, min: 0, max: 9 }, mode: { initial: "soft", choices: ["soft", "hard"] } },
    whyRefused: (_ctx: unknown, { mode }: { mode?: unknown }) => (mode === "hard" ? "too hard" : undefined),
    run: (_ctx: unknown, { amount }: { amount?: unknown }, count: number) => count + Number(amount),
  };

  it("are done, refused, lost or skipped", async () => {
    const scenario = platformOf({
      services: [{ server, actions: { add_up: add } }],
      agent: { state: 0, only: ["agent_01"], actions: { nudge: add } },
    });
    const faults = [
      "at 2 s: add_up on n1 amount 3 mode soft",
      "at 2 s: add_up on n1 amount 4 mode hard",
      "at 2 s: hang n2:tally",
      "at 2 s: add_up on n2 amount 1 mode soft",
      "at 2 s: nudge on agent_01 amount 5 mode soft",
      "at 2 s: nudge on agent_02 amount 5 mode soft",
      "at 2 s: nudge on agent_77 amount 5 mode soft",
    ];
    const { run } = await runPlatform(scenario, { until: "2500ms", faults });
    expect(outcomesOf(run).map((one) => ("reason" in one ? one.reason : one.status))).toEqual([
      "done",
      "too hard",
      "done",
      "tally hung, exited or dropped the request before it answered",
      "done",
      "agent_02 does not run the behaviour of mine",
      "no agent named agent_77 is running",
    ]);
    const cluster = clusterOf(run.world, undefined);
    expect([cluster.statesOf("tally"), cluster.agentStates("mine")]).toEqual([[3, 0, 0], { agent_01: 5 }]);
    await expect(
      runScenario(scenario, { faults: "at 1 s: add_up on n1 amount 10 mode soft" }),
    ).rejects.toThrow("from 0 to 9");
  });

  it("are drawn by campaigns, whose shrunk plan replays", async () => {
    const zero = defineChecker({
      id: "zero",
      check: (cluster) => (cluster.statesOf("tally").some(Boolean) ? "not zero" : undefined),
    });
    const actions = Object.fromEntries(
      [..."abcdefghijklmnopqrst"].map((letter) => [`bump_${letter}`, { run: () => 1 }]),
    );
    const scenario = platformOf({ services: [{ server, actions }], checkers: [zero] });
    const failure = await findFailingSeed(scenario, { seeds: 8, parameters: { nodes: 1 } });
    expect(failure?.replay.faults).toMatch(/bump_. on n1/);
    const again = await runScenario(scenario, failure?.replay);
    expect(again.invariants.find(({ id }) => id === "zero")?.violation).toBe("not zero");
  });
});

describe("metrics", () => {
  it.each([[[]], [["serving"]]])(
    "do not replace a field of the platform's summary, beside %j",
    async (others) => {
      const feature = defineFeature({ id: "health", metrics: { "health.checks": { kind: "counter" } } });
      const { world } = (
        await runPlatform(definePlatform({ features: [feature, ...others] }), { until: "3s" })
      ).run;
      expect(world.scenario.summarize?.(world.nodes, world)).toMatchObject({
        health: 1,
        healthFeature: { "health.checks": 0 },
      });
    },
  );
});

describe("a bad definition", () => {
  it.each([
    [{ service: [] }, "did you mean services?"],
    [{ services: server }, "services must be a list"],
    [{ services: [{ server: "tally" }] }, "a service is a result of defineServer"],
    [{ services: [{ server, helth: () => undefined }] }, "did you mean health?"],
    [{ agent: { state: 0, onTask: () => 0 } }, 'has no option "onTask"'],
    [{ agent: { state: 0, keep: "disk" } }, 'keep must be "live" or "checkpoint"'],
    [{ agent: { state: 0, only: ["agent_1"] } }, 'names such as "agent_01"'],
    [{ needs: ["locks"] }, "can list lock, barrier, counter; got locks"],
    [{ metrics: { hits: { kind: "counter" } } }, "joined by dots"],
    [{ metrics: { "a.b": { kind: "gauge", event: "a.c" } } }, "needs the field of a.c"],
    [{ events: { "agent.voted": "Voted." } }, "is an event of the platform"],
    [{ settings: { "a.b": 3 } }, "write it as { initial, min, max }"],
    [{ parameters: { size: { initial: 5, max: 3 } } }, "outside min and max"],
    [{ checkers: [() => undefined] }, "must hold results of defineChecker"],
    [withAction("stop_it", { phrase: "stop it" }), "have each of {target} once"],
    [withAction("stop_it", { run: undefined }), "needs a run function"],
  ])("%j is refused", (options, message) => {
    expect(() => platformOf(options)).toThrow(message);
  });

  const calling = (step: Parameters<typeof scripted>[0]) => ({ services: [scripted(step)] });
  const doing = (step: (ctx: Parameters<typeof recordMetric>[0]) => unknown) =>
    // biome-ignore lint/correctness/useYield: the step does not wait
    calling(function* (ctx) {
      step(ctx);
    });

  it.each([
    [
      { services: [defineServer("broken", { init: () => exit("no_database") })] },
      "the service broken could not start on n1: no_database",
    ],
    [
      { services: [defineServer("telemetry", { init: () => started(0) })] },
      'two modules are named "telemetry"',
    ],
    [{ services: [{ server, dependsOn: ["nobody"] }] }, "tally depends on the unknown service nobody"],
    [{ settings: { "events.retention": true } }, 'two settings are named "events.retention"'],
    [{ metrics: { "agents.accuracy": { kind: "gauge" } } }, 'two metrics are named "agents.accuracy"'],
    [{ metrics: { "otp.restarts": { kind: "gauge" } } }, 'two metrics are named "otp.restarts"'],
    [
      {
        agent: {
          state: 0,
          *onStart() {
            yield;
          },
        },
      },
      "onStart must not wait",
    ],
    [{ services: [{ server, health: () => false }] }, "health must return undefined"],
    [
      { ...doing((ctx) => recordMetric(ctx, "a.hit")), metrics: { "a.hits": { kind: "counter" } } },
      "did you mean a.hits?",
    ],
    [doing((ctx) => readParameter(ctx, "node")), "did you mean nodes?"],
    [doing((ctx) => emitAgentEvent(ctx, "me", "big", { text: "x".repeat(20_000) })), "exceeds 10000"],
  ])("stops the run, case %#", async (options, message) => {
    await expect(
      runPlatform(platformOf(options), { until: "1500ms", parameters: { nodes: 1 } }),
    ).rejects.toThrow(message);
  });
});
