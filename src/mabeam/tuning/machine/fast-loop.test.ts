// The fast loop against the replicated state machine: from pulses to commands, and from commands to the values in force.

import { describe, expect, test } from "vitest";
import { applyEntry, NO_VARIABLES } from "../../variables/index.ts";
import { NEW_MONITOR, planWithoutTrial, watchPulses } from "../control/index.ts";
import { updateMemory } from "../live/index.ts";
import { findApprovedRange, TUNING, valuesInForce } from "../model/index.ts";
import { ANSWERED, LATENCY, pulsesOf, STUDY } from "../testkit/index.ts";
import { withTuningLoop } from "./machine.ts";

const S = 1_000_000;
const SPEC = { name: "size", type: "integer", initial: 4, min: 1, max: 64, skippable: true };

/** A log with one agent and a size of 4, whose changes need no probation. */
function openLog(definition = {}, interests = []) {
  const variable = { spec: SPEC, definition: { objective: {}, ...definition } };
  const study = { ...STUDY, variables: [variable] };
  const loop = {
    nodes: 5,
    variables: [],
    settings: [],
    studies: [study],
    guardrails: [],
    interests,
    slos: [ANSWERED],
  };
  const machine = withTuningLoop(loop, {
    initial: NO_VARIABLES,
    apply: (state, entry) => applyEntry(state, entry),
  });
  let index = 0;
  let monitor = NEW_MONITOR;
  const log = {
    state: machine.initial,
    nowUs: 0,
    put(command) {
      const { state, answer } = machine.apply(log.state, { index: ++index, term: 1, command });
      log.state = state;
      return answer;
    },
    tune: (command) => log.put([TUNING, command, log.nowUs]),
    open(variable, value, fields = {}) {
      const changes = [{ variable, value, baseVersion: log.state.variables[variable]?.version ?? 1 }];
      const rest = { rule: "majority", deadlineTicks: 50, proposer: "person", session: "s" };
      return log.put({ kind: "open", id: `p${index}`, changes, ...rest, ...fields });
    },
    force(variable, value) {
      log.open(variable, value, { isForced: true });
      const { id } = log.state.proposals.at(-1);
      log.put({ kind: "activate", proposal: id, tick: 0 });
      log.put({
        kind: "ack",
        agent: "agent_01",
        incarnation: 1,
        versions: { [variable]: log.state.variables[variable].version },
      });
    },
    move(value, version = log.state.variables.size.version) {
      log.tune({
        kind: "move",
        study: "size",
        version,
        move: { value, cause: "backlog", load: 200, anchor: null },
      });
    },
    /** Records the present size as one that was reached for a gain. */
    gain() {
      const memory = updateMemory(log.state, study, log.nowUs);
      const earlier = memory.earlier.map((one) => ({ ...one, isFirm: false }));
      log.tune({ kind: "note", study: "size", fields: { ...memory, earlier } });
    },
    /** Runs the fast loop for so many ticks, and returns its actions. */
    pulse(ticks, beat = {}) {
      return Array.from({ length: ticks }).flatMap(() => {
        log.nowUs += S / 10;
        const place = { view: log.state, study, slos: [ANSWERED], nowUs: log.nowUs, isGuardOn: true };
        const reaction = watchPulses(
          place,
          monitor,
          pulsesOf(1, () => beat),
        );
        monitor = reaction.monitor;
        for (const command of [reaction.action, reaction.note]) if (command) log.tune(command);
        return reaction.action ?? [];
      });
    },
    size: () => valuesInForce(log.state, ["size"]).size,
    memory: () => log.state[TUNING].studies.size.memory,
    range: () => findApprovedRange(log.state, study),
    wish: () => planWithoutTrial(loop, log.state, study, { agent: "agent_01", nowUs: log.nowUs }),
  };
  log.put({ kind: "declare", spec: SPEC });
  log.put({ kind: "agent_up", agent: "agent_01", incarnation: 1, weight: 1, node: 0 });
  return log;
}

function openWithRange() {
  const log = openLog();
  log.force("size.up_to", 16);
  return log;
}

describe("the log", () => {
  test.each([
    ["takes a move to the bound", (log) => log.move(16), 16],
    ["refuses a move beyond the bound", (log) => log.move(17), 4],
    ["refuses a move below every value so far", (log) => log.move(3), 4],
    ["refuses a move from an older version", (log) => log.move(8, 0), 4],
  ])("%s", (_what, act, size) => {
    const log = openWithRange();
    act(log);
    expect([log.size(), log.state.variables.size.value]).toEqual([size, 4]);
  });

  test("refuses a move without a range", () => {
    const log = openLog();
    log.move(8);
    expect(log.size()).toBe(4);
  });

  test.each([
    ["a narrower range that covers it keeps", "size.up_to", 12, 12],
    ["a narrower range that does not cover it ends", "size.up_to", 8, 4],
    ["a withdrawn range ends", "size.up_to", 1, 4],
    ["a user's value replaces", "size", 6, 6],
  ])("%s the controller's value", (_what, variable, value, size) => {
    const log = openWithRange();
    log.move(12);
    log.force(variable, value);
    expect(log.size()).toBe(size);
  });

  test("freezes a variable at the controller's value, and takes no further move", () => {
    const log = openWithRange();
    log.move(12);
    log.put({ kind: "freeze", variable: "size", isFrozen: true });
    log.move(16);
    expect([log.size(), log.state.variables.size]).toMatchObject([12, { value: 12, isFrozen: true }]);
  });

  test("does not agree on the controller's value when a variable is unfrozen", () => {
    const log = openWithRange();
    log.move(12);
    log.put({ kind: "freeze", variable: "size", isFrozen: false });
    expect([log.size(), log.state.variables.size.value]).toEqual([12, 4]);
  });

  test.each([
    ["restores a value from before several changes", 16, 4, 4],
    ["is ignored if another value is in force by now", 8, 4, 16],
    ["is ignored if the value was never in force", 16, 5, 16],
  ])("an undo %s", (_what, from, to, size) => {
    const log = openLog();
    for (const value of [8, 16]) log.force("size", value);
    log.tune({ kind: "undo", from: { size: from }, values: { size: to }, warning: "slo" });
    expect([log.size(), log.state[TUNING].rollbacks.map(({ cause }) => cause)]).toEqual([
      size,
      size === 4 ? ["slo"] : [],
    ]);
  });
});

const SURGE = { arrived: 30, answered: 12, ms: 60 };
const SLOWDOWN = { answered: 7, ms: 60 };
const OUTAGE = { bad: 10 };

describe("the guard", () => {
  /** The team has gone from 4 to 8 for a gain, and half a minute later to 16. */
  function openTuned() {
    const log = openLog();
    for (const [size, ticks] of [
      [8, 300],
      [16, 50],
    ]) {
      log.force("size", size);
      log.gain();
      expect(log.pulse(ticks)).toEqual([]);
    }
    return log;
  }

  test.each([
    ["a backlog undoes the recent change", SLOWDOWN, 8, "backlog"],
    ["a loss undoes all changes", OUTAGE, 4, "slo"],
  ])("within half a second, %s", (_what, beat, size, warning) => {
    const log = openTuned();
    expect([log.pulse(5, beat), log.size()]).toMatchObject([[{ kind: "undo", warning }], size]);
  });

  test.each([
    ["a surge that outlasts the undos is noted as an overload", SURGE, { values: { size: 4 } }],
    ["a backlog under the usual load is blamed on the undone values", SLOWDOWN, null],
  ])("%s", (_what, beat, overload) => {
    const log = openTuned();
    const actions = [...log.pulse(5, beat), ...log.pulse(10, { ...beat, bad: 5 })];
    expect(actions.map(({ kind }) => kind)).toEqual(["undo", "undo"]);
    expect(log.memory()).toMatchObject({ overload });
  });

  test("leaves a frozen variable alone", () => {
    const log = openTuned();
    log.put({ kind: "freeze", variable: "size", isFrozen: true });
    expect([log.pulse(5, OUTAGE), log.size()]).toEqual([[], 16]);
  });

  test("books what is lost after an undo against the search", () => {
    const log = openTuned();
    log.pulse(5, OUTAGE);
    expect(log.memory().balance).toBeLessThan(0);
  });

  test.each([
    ["gives a sudden outage under the usual load time to pass", OUTAGE, true],
    ["does not wait in a surge", { ...SURGE, bad: 12 }, false],
  ])("%s", (_what, beat, waits) => {
    const log = openLog();
    log.pulse(150);
    log.pulse(3, beat);
    expect(log.memory().waitUntilUs > log.nowUs).toBe(waits);
  });

  test.each([
    ["an outage", OUTAGE, true],
    ["a surge", { ...SURGE, bad: 12 }, false],
  ])(
    "after undoing the changes in %s, the trials wait only if the load has not risen",
    (_what, beat, waits) => {
      const log = openTuned();
      log.pulse(6, beat);
      expect([log.size(), log.memory().waitUntilUs > log.nowUs]).toEqual([4, waits]);
    },
  );

  test("does not wait when an outage that is being repaired comes back", () => {
    const log = openLog();
    log.pulse(150);
    log.tune({ kind: "note", study: "size", fields: { misses: { slos: ["answered"], isSevere: true } } });
    log.pulse(3, OUTAGE);
    expect(log.memory().waitUntilUs).toBe(0);
  });

  test("does not let the controller pull an agreed value that is beyond the bound back into the range", () => {
    const log = openWithRange();
    log.force("size", 32);
    // As after a repair, the guard has no earlier value to go back to.
    log.tune({ kind: "note", study: "size", fields: { values: { size: 32 }, earlier: [] } });
    log.pulse(50);
    expect(log.pulse(20, { bad: 12 }).filter(({ kind }) => kind === "move")).toEqual([]);
  });

  test("lets the controller answer a surge, which hands over if its bound does not help", () => {
    const log = openWithRange();
    log.pulse(50);
    const losing = { ...SURGE, bad: 12 };
    const moves = log.pulse(40, losing).map(({ move }) => [move.cause, move.value]);
    expect([moves[0], moves.at(-1)]).toEqual([
      ["backlog", 16],
      ["hand_over", 4],
    ]);
    expect(log.pulse(20, losing)).toEqual([]);
  });
});

describe("a range", () => {
  test.each([
    ["higher", { variable: "size.up_to", value: 64 }],
    ["lower", { variable: "size.down_to", value: 1 }],
    [undefined, undefined],
  ])("that is declared as %s is proposed as %j", (addsCapacity, wish) => {
    expect(openLog({ addsCapacity }).wish()).toEqual(wish);
  });

  test("that is learnt ends at the cure", () => {
    const log = openLog();
    log.tune({
      kind: "note",
      study: "size",
      fields: { cure: { variable: "size", sign: 1, bound: 20, load: 200 } },
    });
    expect(log.wish()).toEqual({ variable: "size.up_to", value: 20 });
  });

  test.each([
    [
      "rejected",
      (log, proposal) =>
        log.put({
          kind: "vote",
          proposal,
          agent: "agent_01",
          incarnation: 1,
          decision: "reject",
          score: -1,
          reason: "no",
        }),
    ],
    ["withdrawn", (log) => log.force("size.up_to", 1), true],
  ])("that was %s is not proposed again", (_what, end, isForced = false) => {
    const log = openLog({ addsCapacity: "higher" });
    if (isForced) log.force("size.up_to", 64);
    else log.open("size.up_to", 64);
    end(log, log.state.proposals[0].id);
    expect([log.range(), log.wish()]).toEqual([undefined, undefined]);
  });

  test("has its controller's value proposed after 5 s, without a probation", () => {
    const log = openWithRange();
    log.move(12);
    const wishes = [4.9, 5].map((atS) => Object.assign(log, { nowUs: atS * S }).wish());
    expect(wishes).toEqual([undefined, { variable: "size", value: 12 }]);
    log.open("size", 12);
    expect(log.state.proposals.at(-1)).toMatchObject({ isInForce: true });
    expect(log.state.proposals.at(-1).probation).toBeUndefined();
  });

  test.each([
    ["accepts a range within its limit", 700, null, 64, "protocol"],
    ["vetoes a range past its limit, and asks for a narrower one", 205, null, 20, "veto"],
    ["vetoes a range and asks for none if it has no room", 45, null, undefined, "veto"],
    ["in a duration never objects", 205, 1_000, 64, "protocol"],
  ])("an interest %s", (_what, limit, unitUs, bound, priority) => {
    const cost = {
      id: "cost",
      goal: { ...LATENCY, key: "cost" },
      limit,
      unitUs,
      share: 1,
      studies: ["size"],
    };
    const log = openLog({ addsCapacity: "higher" }, [cost]);
    // A trial has shown a cost of 10 for each unit of the size.
    const trial = {
      verdict: "worse",
      basis: {},
      proposal: null,
      changes: [{ variable: "size", baseValue: 4, value: 8 }],
      effects: { cost: { current: 40, candidate: 80, gain: -0.7, error: 0.01 } },
    };
    log.state = { ...log.state, [TUNING]: { ...log.state[TUNING], trials: [trial] } };
    expect(log.wish()?.value).toBe(bound);
    log.open("size.up_to", 64);
    expect(log.state.proposals[0].stakes.priority).toBe(priority);
  });
});
