import { expect, test } from "vitest";
import { roleState } from "../../agents/role.ts";
import { chainRoles } from "./extend-cluster.ts";

const ctx = {};
const AGENT = { seen: [], learnt: {} };
const noting = (name) => (_ctx, agent) => ({ ...agent, seen: [...agent.seen, name] });

test.each(["onStart", "afterTask", "afterTrial"])(
  "%s passes the agent through every role in order",
  (hook) => {
    const role = chainRoles([{ [hook]: noting("a") }, {}, { [hook]: noting("b") }]);
    expect(role[hook](ctx, AGENT).seen).toEqual(["a", "b"]);
  },
);

test.each(["mayTrain", "mayShare"])("one role's no decides %s", (hook) => {
  const answers = (...given) =>
    chainRoles([{}, ...given.map((one) => ({ [hook]: () => one }))])[hook](ctx, AGENT);
  expect([answers(true, true), answers(true, false), answers(false, true)]).toEqual([true, false, false]);
});

test("a message goes to the first role that takes it", () => {
  const taking = (name, wanted) => ({
    onMessage: (_ctx, message, agent) => (wanted.includes(message) ? noting(name)(ctx, agent) : undefined),
  });
  const role = chainRoles([taking("a", ["x"]), taking("b", ["x", "y"])]);
  expect(["x", "y", "z"].map((message) => role.onMessage(ctx, message, AGENT)?.seen)).toEqual([
    ["a"],
    ["b"],
    undefined,
  ]);
});

test("a role sees the candidate of the one before it, and none sees a dropped one", () => {
  const changing = (name, change) => ({
    beforeTrial: (_ctx, agent, candidate) => ({
      agent: noting(name)(ctx, agent),
      candidate: change(candidate),
    }),
  });
  const doubling = changing("double", ({ value }) => ({ value: 2 * value }));
  expect(chainRoles([doubling, doubling]).beforeTrial(ctx, AGENT, { value: 1 }).candidate).toEqual({
    value: 4,
  });
  const dropped = chainRoles([changing("drop", () => undefined), doubling]).beforeTrial(ctx, AGENT, {
    value: 1,
  });
  expect([dropped.agent.seen, dropped.candidate]).toEqual([["drop"], undefined]);
});

test("a vote's reason stays with the decision that it explains", () => {
  const voting = (vote) => ({ beforeVote: (_ctx, agent, { decision }) => ({ agent, decision, ...vote }) });
  const voteOf = (...votes) => {
    const { decision, reason } = chainRoles(votes.map(voting)).beforeVote(ctx, AGENT, { decision: "accept" });
    return [decision, reason];
  };
  expect(voteOf({ decision: "reject", reason: "too risky" }, {})).toEqual(["reject", "too risky"]);
  expect(voteOf({ decision: "reject", reason: "too risky" }, { decision: "abstain" })).toEqual([
    "abstain",
    undefined,
  ]);
});

test("two roles keep their data apart, and only saved data is in the checkpoint", () => {
  const [first, second] = [roleState("first"), roleState("second")];
  const agent = second.withSaved(second.withLive(first.withSaved(first.withLive(AGENT, 1), 2), 3), 4);
  expect([
    first.live(agent),
    first.saved(agent.learnt),
    second.live(agent),
    second.saved(agent.learnt),
  ]).toEqual([1, 2, 3, 4]);
  expect(agent.learnt).toEqual({ first: 2, second: 4 });
});
