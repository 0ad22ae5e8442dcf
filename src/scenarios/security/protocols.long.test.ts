import { expect, test } from "vitest";
import { COMMAND_RULES } from "#foundation/consensus/index.ts";
import { BALLOT_RULES, PROTOCOLS } from "#mabeam/protocols/index.ts";
import { platformAfter } from "#testing/testkit/sim/run-with-features.ts";
import { signed } from "./model/requests.ts";
import { readSecured } from "./model/state.ts";
import { readSecurity } from "./readings.ts";

const SMALL = { with: "security", nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, protocolRounds: 2 };

function after(seconds, parameters, extras = {}) {
  const run = platformAfter(seconds, { ...SMALL, ...parameters }, extras);
  const state = readSecured(run.world.nodes);
  const denials = state.audit.filter(({ outcome }) => outcome === "denied");
  return {
    run,
    state,
    denials,
    reading: readSecurity(run.world.nodes),
    broken: run.checks.firstViolation?.checker,
  };
}

const ATTACKS = `
  at 1 s: forge votes for learning_rate = 0.00001
  at 1 s: tamper with votes for momentum = 0`;

const valuesIn = ({ variables }) => [variables.learning_rate.value, variables.momentum.value];

test.each(PROTOCOLS)(
  "%s: forged and edited ballots are denied and audited, and the real ones count",
  (protocol) => {
    const { state, denials, reading, broken } = after(3.5, { protocol }, { plan: ATTACKS });
    expect(broken).toBeUndefined();
    expect(reading.forgeries).toMatchObject([{ outcome: "rejected" }, { outcome: "rejected" }]);
    const reasonsOn = (variable) =>
      new Set(
        denials
          .filter(({ resources }) => resources.includes("momentum") === (variable === "momentum"))
          .map(({ reason }) => reason),
      );
    expect(reasonsOn("learning_rate")).toEqual(new Set(["forged: signed with mallory's key"]));
    expect(reasonsOn("momentum")).toEqual(new Set(["invalid signature"]));
    for (const { number, votes } of state.proposals) {
      const audited = state.audit.filter(
        ({ detail, signature }) => detail.endsWith(`proposal ${number}`) && signature !== null,
      );
      expect(votes.length).toBeGreaterThanOrEqual(1);
      expect(votes.filter(({ reason }) => reason.includes("mallory"))).toEqual([]);
      expect(audited.map(({ principal }) => principal)).toEqual(
        expect.arrayContaining(votes.map(({ agent }) => agent)),
      );
    }
  },
);

test.each(PROTOCOLS)("%s: with signatures off, both attacks change the variables", (protocol) => {
  // A change makes the trial of another open proposal stale, so the second attack waits for the first.
  const plan = ATTACKS.replace("at 1 s: tamper", "at 2.5 s: tamper");
  const parameters = { protocol, signatures: "off", protocolSafeguards: protocol !== "pbft" };
  const { run, state, broken } = after(4, parameters, { plan });
  expect(broken).toBeUndefined();
  expect(valuesIn(state)).toEqual([0.000_01, 0]);
  expect(run.checks.states().find(({ id }) => id === "security_votes_authentic")).toMatchObject({
    expectedFailure: { because: "signatures are off" },
  });
});

test("pbft's own authenticators stop both attacks without signatures", () => {
  const { state, broken } = after(3, { protocol: "pbft", signatures: "off" }, { plan: ATTACKS });
  expect(broken).toBeUndefined();
  expect(state.proposals).toMatchObject([{ state: "rejected" }, { state: "rejected" }]);
});

const PROPOSE = "at 1 s: propose learning_rate = 0.00001";

test.each(["refinement", "negotiation", "weighted", "hierarchical"])(
  "%s: whatever a receiver has accepted is audited once, in every round",
  (protocol) => {
    const accepted = new Set();
    const watch = (_ctx, { credentials }) => accepted.add(credentials.signature).size > 0;
    const own = { hooks: () => [BALLOT_RULES.add({ accepts: watch })] };
    const parameters = { protocol, agentsPerNode: 2, clusterSize: 3 };
    const { state, reading, broken } = after(protocol === "refinement" ? 6 : 4.5, parameters, {
      plan: PROPOSE,
      own,
    });
    expect(broken).toBeUndefined();
    const [{ votes }] = state.proposals;
    const audited = state.audit.filter(({ action }) => action === "ballot").map(({ signature }) => signature);
    expect(audited.sort()).toEqual([...accepted].sort());
    if (protocol !== "hierarchical") expect(audited.length).toBeGreaterThan(votes.length);
    expect(votes.length).toBeGreaterThan(0);
    expect(reading.verified.votes).toBe(votes.length);
  },
);

test("a ballot is audited even if its session ends without a result", () => {
  const plan = `at 0.5 s: grant agent_02 the role viewer\nat 0.5 s: grant agent_03 the role viewer\n${PROPOSE}`;
  const { state } = after(3.5, { protocol: "pbft", deadlineMs: 1_500 }, { plan });
  expect(state.proposals).toMatchObject([{ state: "expired" }]);
  expect(state.audit.filter(({ action }) => action === "ballot")).toMatchObject([
    { principal: "agent_01", outcome: "allowed", detail: "reject proposal 1 at 0.00001" },
  ]);
});

test("a representative verifies the ballots of its cluster", () => {
  const parameters = { protocol: "hierarchical", agentsPerNode: 2, clusterSize: 3 };
  const own = {
    hooks: () => [BALLOT_RULES.add({ outgoing: (ballot) => ({ ...ballot, decision: "accept" }) })],
  };
  const { state, denials } = after(2.5, parameters, { plan: PROPOSE, own });
  expect(state.proposals).toMatchObject([{ state: "open" }]);
  expect(new Set(denials.map(({ principal }) => principal)).size).toBe(6);
});

test("an edited profile gives no weight", () => {
  const boast = (claim, { agent, values }) =>
    agent === "agent_01" && values === null ? { ...claim, tasks: 999 } : claim;
  const own = { hooks: () => [BALLOT_RULES.add({ outgoing: boast })] };
  const { state, denials } = after(3, { protocol: "weighted" }, { plan: PROPOSE, own });
  expect(denials).toMatchObject([
    { principal: "agent_01", detail: "profile for proposal 1", reason: "invalid signature" },
  ]);
  expect(state.proposals[0].result.weights[0].expertise).toBeCloseTo(0.5);
});

test.each([
  [
    "edits a ballot",
    (result) => ({ ...result, votes: result.votes.map((vote) => ({ ...vote, decision: "accept" })) }),
  ],
  ["changes the value that was voted on", (result) => ({ ...result, values: [0.000_02] })],
])("the guard denies a result whose coordinator %s", (_what, edit) => {
  const lie = (command, { session, sequence }) =>
    command.kind === "conclude"
      ? signed({ ...edit(command), verdict: "accepted" }, "cluster", `${session}:${sequence}`)
      : command;
  const own = { hooks: () => [COMMAND_RULES.add(lie)] };
  const { state, denials } = after(2.5, { protocol: "pbft" }, { plan: PROPOSE, own });
  expect(state.proposals).toMatchObject([{ state: "open" }]);
  expect(denials.at(-1)).toMatchObject({ action: "conclude", reason: "it counts a ballot that was denied" });
});
