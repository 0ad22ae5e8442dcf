// @module-tag slow
// Sessions on the running platform: their results, deadlines and cancellation, and the loss of agents and leaders.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { SESSIONS_MACHINE } from "./model/machine.ts";
import { KINDS } from "./model/names.ts";
import { readSessions } from "./readings.ts";

function open(plan: string, parameters = {}) {
  const options = optionsFor("ml-sessions", 1, {
    agentsPerNode: 1,
    trialEveryTasks: 0,
    demoSessions: 0,
    ...parameters,
  });
  const run = new Run({ ...options, inputs: scriptOf(plan, options.scenario.actions), isLean: true });
  const at = (seconds: number) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return readSessions(run.world.nodes);
  };
  return Object.assign(at, { world: run.world });
}

test("every kind reaches a result, and trained agents solve most reasoning tasks", () => {
  const at = open("at 8 s: run a reasoning session\n".repeat(8), { demoSessions: 6, agentsPerNode: 2 });
  const sessions = at(10);
  expect(sessions.slice(0, 6).map(({ result }) => result?.kind)).toEqual(KINDS);
  const [workflow, search, fusion, tournament, , ensemble, ...puzzles] = sessions;
  expect([workflow, search, tournament].map(({ passed }) => passed)).toEqual([true, true, true]);
  expect(puzzles.filter(({ passed }) => passed).length).toBeGreaterThan(4);
  for (const { score, members, disagreement } of [fusion.result, ensemble.result]) {
    expect(score).toBeGreaterThan(Math.max(...members.map((member) => member.score)));
    expect(disagreement).toBeGreaterThan(0.2);
  }
  // Six entries, and five matches in ⌈log₂ 6⌉ rounds.
  expect(tournament.steps.map(({ stage }) => stage)).toEqual([1, 1, 1, 1, 1, 1, 2, 2, 2, 3, 4]);
});

test("the check catches a wrong answer of untrained models", () => {
  const [session] = open("at 1 s: run a reasoning session", { learningRate: 0.000_01 })(2.5);
  expect(session).toMatchObject({ status: "completed", passed: false });
});

test("a session times out, is cancelled, or fails with a typed error", () => {
  const at = open(`
    at 1 s: run a fusion session, deadline 200 ms
    at 1.5 s: run a hyperparameter search session
    at 1.8 s: cancel ml session 2
    at 2 s: stop agent_02
    at 2 s: stop agent_03
    at 3 s: run an ensemble session`);
  expect(at(4).map(({ status, error, result }) => [status, error, result])).toEqual([
    ["timeout", null, null],
    ["cancelled", null, null],
    ["failed", "insufficient_participants", null],
  ]);
});

test("the steps of a lost agent go to another, and an ensemble goes on without it", () => {
  const [search, ensemble] = open(`
    at 1 s: run a hyperparameter search session
    at 1.01 s: run an ensemble session
    at 1.02 s: hang n2:agent_02`)(8);
  expect(search.status).toBe("completed");
  expect(search.steps.filter(({ agent }) => agent !== "agent_02")).toHaveLength(8);
  expect(ensemble.result.members.map(({ name }) => name)).toEqual(["agent_01", "agent_03"]);
});

test("a new leader keeps the committed steps, and reaches the result of an undisturbed run", () => {
  const plan = "at 1 s: run a hyperparameter search session";
  const at = open(plan);
  const done = at(1.6)[0].steps.filter(({ text }) => text !== "running…");
  expect(done.length).toBeGreaterThan(0);
  giveInput(at.world, { kind: "crash_node", target: `n${readLeader(at.world.nodes).node + 1}` });
  const [session] = at(8);
  expect(session.steps).toEqual(expect.arrayContaining(done));
  expect(session.result).toEqual(open(plan)(3)[0].result);
  expect(session.status).toBe("completed");
});

test("the log refuses a ninth running session, an unknown one, and a second end", () => {
  let state = SESSIONS_MACHINE.initial;
  const apply = (command) => {
    const applied = SESSIONS_MACHINE.apply(state, { index: 1, term: 1, command: ["ml_sessions", command] });
    state = applied.state;
    return applied.answer[1];
  };
  const start = { verb: "start", session: { kind: "fusion" }, demonstration: null };
  expect(Array.from({ length: 9 }, () => apply(start))).toEqual([
    1,
    2,
    3,
    4,
    5,
    6,
    7,
    8,
    "too_many_active_sessions",
  ]);
  const cancel = (id) => apply({ verb: "end", id, outcome: { status: "cancelled" }, atUs: 1 });
  expect([cancel(9), cancel(1), cancel(1), apply(null)]).toEqual([
    "not_found",
    1,
    "already_ended",
    "unknown_command",
  ]);
});

test("a device that cannot afford its steps declines them, so sessions end well before a step would time out twice", () => {
  const device = { with: "edge", nodes: 4, agentsPerNode: 1, outages: 0, memoryKilobytes: 1 };
  const options = optionsFor("ml-sessions", 1, { ...device, demoSessions: 1, sessionDeadlineMs: 1_500 });
  const run = new Run({ ...options, isLean: true });
  run.advance(4_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  expect(readSessions(run.world.nodes)).toMatchObject([{ status: "completed" }]);
});
