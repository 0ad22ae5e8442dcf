// @module-tag slow
// The hot calls and the data service on the running platform.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { HOT_CALLS, readAgentStates, readCalls, SESSION_HOT_CALLS } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "./platform.ts";

function open(plan: string, more = {}) {
  const parameters = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, taskEveryMs: 250, ...more };
  const run = new Run({ ...optionsFor("platform", 1, parameters), inputs: scriptOf(plan, platform.actions) });
  const { nodes } = run.world;
  return (seconds: number) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return { ...readCalls(nodes), agents: [...readAgentStates(nodes).values()] };
  };
}

test("every hot call is in use, and follows its flag on the running system", () => {
  const switches = HOT_CALLS.map(({ id }) => `at 2.5 s: switch ${id} off for 2.5 s`);
  const requests = ["at 2 s: suspend agent_01 for 1 s"];
  const at = open([...requests, ...switches].join("\n"));
  const unused = (seconds: number, mode: "blocking" | "cured") =>
    at(seconds).hotCalls.flatMap((call) => (call[mode].count === 0 ? call.id : []));
  expect(unused(2.4, "cured")).toEqual([]);
  expect(unused(2.4, "blocking")).toHaveLength(HOT_CALLS.length - SESSION_HOT_CALLS.length);
  expect(unused(5, "blocking")).toEqual([]);
  const blocked = (seconds: number) => at(seconds).hotCalls.map(({ blocking }) => blocking.count);
  expect(blocked(5.5)).toEqual(blocked(6.5));
});

test("a suspended server shows its backlog, and its readers do not wait", () => {
  const { hotCalls } = open("at 1 s: suspend n1:agent_manager for 5 s")(3.5);
  const call = hotCalls.find(({ id }) => id === "roster_read_table");
  expect(call?.mailbox).toBeGreaterThan(1);
  expect(call?.stalenessMs).toBeGreaterThan(1_500);
  expect(call?.cured.p99Ms).toBe(0);
});

test("a cast takes no time for its caller, but its result does", () => {
  const resultOf = (plan: string) => open(plan)(7).hotCalls.find(({ id }) => id === "cast_notify");
  const { cured, results } = resultOf("");
  expect([cured.p99Ms, results.failures]).toEqual([0, 0]);
  expect(results.p99Ms).toBeGreaterThan(5);
  const paused = ["n2", "n3"].map((node) => `at 0.5 s: suspend ${node}:agent_replicas`);
  expect(resultOf(paused.join("\n")).results.failures).toBeGreaterThan(0);
});

describe("the gossip barrier", () => {
  const BARRIER = { nodes: 2, agentsPerNode: 3, taskEveryMs: 500, gossipBarrier: "on" };
  const barrierIn = ({ hotCalls }) => hotCalls.find(({ id }) => id === "barrier_counter");

  test("lets the agents of a node share one request", () => {
    const [on, off] = ["on", "off"].map((gossipBarrier) => open("", { ...BARRIER, gossipBarrier })(3));
    expect(barrierIn(off)).toBeUndefined();
    expect(barrierIn(on).results).toMatchObject({ failures: 0, count: expect.toSatisfy((n) => n >= 24) });
    expect(on.comms.deduplicated).toBeGreaterThan(off.comms.deduplicated + 10);
  });

  test.each([
    ["on", false],
    ["off", true],
  ])(
    "with barrier_counter %s, its suspended process holds the agents up: %s",
    (barrier_counter, isHeldUp) => {
      const at = open("at 1 s: suspend n1:gossip_barrier for 1.5 s", { ...BARRIER, barrier_counter });
      expect(barrierIn(at(3)).results.p99Ms > 1_000).toBe(isHeldUp);
    },
  );

  test("opens without a hung agent, and survives its own crash", () => {
    const at = open("at 1 s: suspend n1:agent_01\nat 2 s: kill n1:gossip_barrier", BARRIER);
    const { results } = barrierIn(at(4));
    expect(results.p99Ms).toBeGreaterThan(400);
    expect(results.p99Ms).toBeLessThan(1_600);
  });
});

test.each(["fail 100% of data loads", "delay data loads by 5 s"])(
  "%s: the breakers open, the agents and their controls repeat their data, and all recover",
  (fault) => {
    const at = open(`at 1 s: ${fault} for 6 s`);
    const before = at(1).data;
    const during = at(6.5);
    expect(during.data.openBreakers).toBe(3);
    expect(during.data.echoedTasks).toBeGreaterThan(30);
    const tasks = during.data.freshTasks + during.data.echoedTasks - before.freshTasks;
    expect(tasks).toBeGreaterThanOrEqual(0.95 * 3 * 4 * 5.5);
    const recovered = at(11).data;
    const { data, agents } = at(12);
    expect(data).toMatchObject({ openBreakers: 0, echoedTasks: recovered.echoedTasks });
    expect(agents).toHaveLength(3);
    for (const { learnt } of agents) {
      expect(learnt.control.cursor).toEqual(learnt.cursor);
      expect(learnt.control.model.weights).toEqual(learnt.model.weights);
    }
  },
);

test("an agent that has loaded nothing does not train", () => {
  const at = open("at 1 ms: fail 100% of data loads for 2 s");
  expect(at(2).agents.map(({ learnt }) => learnt.tasks)).toEqual([0, 0, 0]);
  expect(at(6).agents.filter(({ learnt }) => learnt.tasks > 0)).toHaveLength(3);
});
