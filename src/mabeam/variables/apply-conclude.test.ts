import { expect, test } from "vitest";
import { NO_VARIABLES } from "./replicated-state.ts";
import { applyEntry } from "./variables-machine.ts";

const VOTE = { agent: "a", incarnation: 1, decision: "accept", score: 1, reason: "better" };
const CONCLUDE = {
  kind: "conclude",
  proposal: "p",
  verdict: "accepted",
  values: [3],
  votes: [VOTE],
  result: 7,
};

function after(protocol, ...commands) {
  const changes = [{ variable: "x", baseVersion: 1, value: 2 }];
  return [
    { kind: "declare", spec: { name: "x", type: "integer", min: 1, max: 9, initial: 1 } },
    { kind: "agent_up", agent: "a", incarnation: 1, weight: 1, node: 0 },
    {
      kind: "open",
      id: "p",
      changes,
      rule: "majority",
      protocol,
      deadlineTicks: 5,
      proposer: "a",
      session: "s",
    },
    ...commands,
  ].reduce(({ state }, command, at) => applyEntry(state, { index: at + 1, command }), {
    state: NO_VARIABLES,
  });
}

test("the first conclusion binds, and its amended value becomes the version", () => {
  const activate = { kind: "activate", proposal: "p", tick: 0 };
  const { state } = after("auction", CONCLUDE, { ...CONCLUDE, verdict: "rejected", values: [4] }, activate);
  expect(state.variables.x).toMatchObject({ value: 3, version: 2 });
  expect(state.proposals[0]).toMatchObject({ result: 7, changes: [{ value: 3, proposedValue: 2 }] });
});

test.each([
  ["not_permitted", undefined, CONCLUDE],
  ["not_permitted", "auction", { kind: "vote", proposal: "p", ...VOTE }],
  ["not_elector", "auction", { ...CONCLUDE, votes: [VOTE, VOTE] }],
  ["not_elector", "auction", { ...CONCLUDE, votes: [{ ...VOTE, incarnation: 2 }] }],
  ["invalid_value", "auction", { ...CONCLUDE, values: [10] }],
  ["malformed", "auction", { ...CONCLUDE, votes: [null] }],
])("refuses as %s under %s", (code, protocol, command) => {
  const { state, answer } = after(protocol, command);
  expect([answer[1], state.proposals[0].state]).toEqual([code, "open"]);
});
