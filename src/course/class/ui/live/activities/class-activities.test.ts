// The rules that the presenter's tab applies to what phones send.

import { describe, expect, it } from "vitest";
import { agentOf, electorsOf, NO_ROUNDS, ownOfAgents, parseVote, receiveVote } from "./agent-state.ts";
import { NO_DRAWINGS, ownDrawing, parseDrawing, receiveDrawing, WALL_SIZE } from "./digit-state.ts";
import { allowFaults, NO_FAULTS, ownOfFaults, parseFault, receiveFault } from "./fault-state.ts";

const PIXELS = "0g".repeat(32);

it.each([
  null,
  7,
  "accept",
  [],
  { round: "1", choice: "accept", fault: "crash", node: "n1" },
  { round: 1, choice: "abstain", fault: "constructor", node: "n1", pixels: `${PIXELS}0` },
  { round: 1, fault: "crash", node: ["n1"], pixels: "h".repeat(64) },
  { pixels: "0".repeat(64) },
  { pixels: [PIXELS] },
])("no activity takes %j", (raw) => {
  expect([parseVote(raw), parseDrawing(raw), parseFault(raw)]).toEqual([undefined, undefined, undefined]);
});

describe("votes", () => {
  const seat = {
    isDown: false,
    measured: null,
    own: "accept",
    cast: null,
    isCounted: true,
    accept: [],
    reject: [],
  };
  const agents = ["agent_01", "agent_02"];
  const seats = [
    { ...seat, agent: "agent_01" },
    { ...seat, agent: "agent_02", isDown: true },
  ];
  const round = { id: 4, key: "", ballot: { seats }, leftSeconds: 9, votes: {} };
  const open = { ...NO_ROUNDS, isOpen: true, agents, round };

  it("come from 300 students spread evenly over the agents", () => {
    const played = Array.from({ length: 300 }, (_, at) => agentOf(open, at + 1));
    expect(agents.map((agent) => played.filter((one) => one === agent).length)).toEqual([150, 150]);
    expect(agentOf(NO_ROUNDS, 1)).toBeNull();
  });

  it("count once, in their own round, in time, and for a running agent", () => {
    const voted = receiveVote(open, 1, { round: 4, choice: "reject" });
    expect(voted.round.votes).toEqual({ 1: "reject" });
    expect(receiveVote(voted, 1, { round: 4, choice: "accept" })).toBe(voted);
    expect(receiveVote(voted, 3, { round: 3, choice: "accept" })).toBe(voted);
    expect(receiveVote(voted, 2, { round: 4, choice: "accept" })).toBe(voted);
    const over = { ...open, round: { ...round, leftSeconds: 0 } };
    expect(receiveVote(over, 3, { round: 4, choice: "accept" })).toBe(over);
  });

  it("are shown for a student who was removed after voting, and not awaited from one whose agent is down", () => {
    const voted = receiveVote(open, 3, { round: 4, choice: "reject" });
    const roster = [1, 2, 5].map((number) => ({ number, nickname: "", isOnline: number !== 5 }));
    expect(electorsOf(voted, roster)).toEqual([1, 3]);
  });

  it.each([
    [{ cast: "reject", reject: [1] }, "You voted against, and agent_01 voted against."],
    [{ cast: "accept" }, "No vote of yours arrived in time, so agent_01 voted for by itself."],
    [{ cast: "accept", accept: [3], reject: [1] }, "Your group tied, so agent_01 voted for by itself."],
    [{ cast: "reject", accept: [1], reject: [3, 5] }, "You voted for. Your group was 1 for and 2 against"],
    [{ cast: "reject", reject: [1], isCounted: false }, "The outcome was certain before that vote arrived."],
    [{ isDown: true }, "agent_01 was down"],
  ])("are reported as the run has them: %j", (fields, text) => {
    const last = { outcome: "rejected", seats: [{ ...seat, agent: "agent_01", ...fields }] };
    expect(ownOfAgents({ ...open, round: null, last }, 1).report).toContain(text);
  });
});

describe("drawings", () => {
  const open = { ...NO_DRAWINGS, isOpen: true };

  it("are dropped while the activity is closed, and take one place in the queue for each student", () => {
    expect(receiveDrawing(NO_DRAWINGS, 1, { pixels: PIXELS })).toBe(NO_DRAWINGS);
    const twice = receiveDrawing(receiveDrawing(open, 1, { pixels: PIXELS }), 1, { pixels: "1".repeat(64) });
    expect(twice.drawings.map(({ pixels }) => pixels)).toEqual(["1".repeat(64)]);
  });

  it("are bounded, and nobody's newest is pushed out", () => {
    let state = receiveDrawing(open, 2, { pixels: PIXELS });
    for (let count = 0; count < 100; count++) {
      state = receiveDrawing(state, 1, { pixels: PIXELS });
      state = { ...state, drawings: state.drawings.map((one) => ({ ...one, atUs: 1 })) };
    }
    expect(state.drawings).toHaveLength(WALL_SIZE + 1);
    expect(ownDrawing(state, 2).pixels).toBe(PIXELS);
  });
});

describe("a fault", () => {
  const allowed = allowFaults({ ...NO_FAULTS, nodes: ["n1", "n2"] }, true);
  const crash = { round: allowed.round, fault: "crash", node: "n2" };
  const injected = receiveFault(allowed, 1, crash);
  const forbidden = allowFaults(injected, false);

  it("is queued while allowed, and withdrawn with the permission", () => {
    expect(injected.injections).toMatchObject([{ student: 1, node: "n2", stage: "queued" }]);
    expect(forbidden.injections).toEqual([]);
  });

  it.each([
    ["did not allow", forbidden, 2, { ...crash, round: forbidden.round }],
    ["did not allow", allowFaults(allowFaults(allowed, false), true), 2, crash],
    ["no such node", allowed, 2, { ...crash, node: "n3" }],
    ["Another student was first", injected, 2, crash],
    ["too recent", { ...injected, classSeconds: 0 }, 1, crash],
    ["paused", { ...allowed, blockedBy: "The run is paused." }, 2, crash],
  ])("is refused: %s", (reason, state, student, message) => {
    const next = receiveFault(state, student, message);
    expect(next.injections).toBe(state.injections);
    expect(ownOfFaults(next, student).outcome).toContain(reason);
  });
});
