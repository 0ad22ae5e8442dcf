// @module-tag slow
// The protocols on the running platform, with every checker on. A voting policy fixes the votes where a test is about how
// they are counted; everywhere else they follow the agents' measurements. An accepted change is `active` during its probation.

import { describe, expect, test } from "vitest";
import { describeRequest } from "#analysis/incident/request-outcome.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { createProposalsView } from "#dashboard/pages/decisions/view/proposals/proposals-view.ts";
import {
  readCalls,
  readProposals,
  readSessions,
  readVariableValues,
  votingPolicyModule,
} from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "../platform/index.ts";
import { runComparisonJob } from "./compare.ts";

const SMALL = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 };
const GOOD = "at 1.5 s: propose learning_rate = 0.05";

/** `inFavour`: the numbers of the agents that accept every proposal, while all others reject it. */
function play(parameters, plan, seconds, inFavour?) {
  const options = optionsFor("platform", 1, { ...SMALL, ...parameters });
  const policy = votingPolicyModule(({ agent }) =>
    inFavour.includes(Number(agent.slice(6))) ? "accept" : "reject",
  );
  const scenario =
    inFavour === undefined
      ? options.scenario
      : { ...platform, code: (...given) => [...options.scenario.code(...given), policy] };
  const run = new Run({
    ...options,
    scenario,
    inputs: scriptOf(plan, platform.actions),
    isLean: true,
    isSampled: true,
  });
  const events = [];
  run.onDomainEvent = ({ name, data }) => name.startsWith("protocol.") && events.push({ name, ...data });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  expect(run.skipped).toEqual([]);
  const { nodes } = run.world;
  const ends = events.filter(({ name }) => name === "protocol.session_ended").map(({ status }) => status);
  const rate = readVariableValues(nodes).find(({ name }) => name === "learning_rate");
  const { shown, highlights } = createProposalsView().render(run, { playing: false }, {}).data;
  expect(shown.explanation.rows).not.toEqual([]);
  return { run, shown, highlights, nodes, events, ends, rate, ...readSessions(nodes)[0] };
}

function underBoth(protocol, parameters, ...rest) {
  return [play({ ...parameters, protocol: "majority" }, ...rest), play({ ...parameters, protocol }, ...rest)];
}

describe("deciding differently from a majority", () => {
  test("weighted: two experienced agents outweigh three new ones, unless the cap forbids it", () => {
    const plan = `${"at 6 s: add an agent\n".repeat(3)}at 6.4 s: propose learning_rate = 0.05`;
    const team = { nodes: 2, learningRate: 0.1 };
    const [majority, weighted] = underBoth("weighted", team, plan, 7.5, [1, 2]);
    expect([majority.state, weighted.state]).toEqual(["rejected", "active"]);
    const capped = play({ ...team, protocol: "weighted", weightCapPercent: 22 }, plan, 7.5, [1, 2]);
    expect(capped.state).toBe("rejected");
    expect(capped.result.gini).toBeLessThan(weighted.result.gini);
    expect(capped.result.entropyBits).toBeGreaterThan(weighted.result.entropyBits);
  });

  test("pbft: two colluding agents of seven cannot add their votes to a minority", () => {
    const plan = `at 1 s: make agent_06 colluding\nat 1 s: make agent_07 colluding\n${GOOD}`;
    const [majority, pbft] = underBoth("pbft", { nodes: 1, agentsPerNode: 7 }, plan, 3.5, [1, 2]);
    expect([majority.state, pbft.state]).toEqual(["active", "rejected"]);
    expect(pbft.result).toMatchObject({ quorum: 5, tolerated: 2 });
  });

  test("hierarchical: four of nine win when they carry two clusters", () => {
    const [majority, hierarchical] = underBoth(
      "hierarchical",
      { agentsPerNode: 3, clusterSize: 3 },
      GOOD,
      2.5,
      [1, 2, 4, 5],
    );
    expect([majority.state, hierarchical.state]).toEqual(["rejected", "active"]);
    expect(hierarchical.for).toBe(4);
  });

  test("refinement: a timid proposal becomes a better value", () => {
    const [majority, refined] = underBoth("refinement", {}, "at 1.5 s: propose learning_rate = 0.02", 9);
    expect(refined.state).toBe("settled");
    expect(majority.rate.value).toBe(0.02);
    expect(refined.rate.value).toBeGreaterThan(0.04);
    const { run } = refined;
    expect(describeRequest(run).text).toContain(
      `amended it to a learning rate of ${refined.rate.value}, and accepted that`,
    );
    expect(refined.changes[0].proposedValue).toBe(0.02);
    expect(refined.result.rounds.at(-1).quality).toBeGreaterThan(refined.result.rounds[0].quality);
  });

  test("negotiation: a harmful proposal is conceded down to one that nobody objects to", () => {
    const [majority, negotiated] = underBoth(
      "negotiation",
      { momentum: 0.9 },
      "at 4 s: propose learning_rate = 1",
      6,
    );
    expect([majority.state, negotiated.state]).toEqual(["rejected", "active"]);
    expect(negotiated.rate.value).toBeLessThan(1);
    expect(negotiated.result.offers[0].objectors).not.toEqual([]);
  });

  test("negotiation: one objection blocks what a majority wants", () => {
    const [majority, negotiated] = underBoth("negotiation", { protocolRounds: 2 }, GOOD, 3, [1, 2]);
    expect([majority.state, negotiated.state]).toEqual(["active", "rejected"]);
  });

  test("auction without safeguards: one agent that claims a large gain outbids two that measure a small loss, and owes their bids", () => {
    const plan = "at 1 s: make agent_03 forging\nat 1.5 s: propose learning_rate = 0.005";
    const [majority, auction] = underBoth("auction", { protocolSafeguards: false }, plan, 2.5);
    expect([majority.state, auction.state]).toEqual(["rejected", "active"]);
    const [first, second, winner] = auction.result.bids.toSorted((a, b) => a.amount - b.amount);
    expect([first.tax, second.tax, winner.tax]).toEqual([0, 0, -first.amount - second.amount]);
  });
});

test("in an auction, honest agents bid the gain that they have measured together, so their numbers decide", () => {
  const { state, result } = play({ protocol: "auction", protocolSafeguards: false }, GOOD, 3, [2]);
  const amounts = result.bids.map(({ amount }) => amount).toSorted((a, b) => a - b);
  const gain = amounts[2];
  expect(gain).toBeGreaterThan(10_000);
  expect([state, amounts]).toEqual(["rejected", [-gain, -gain, gain]]);
});

test.each([
  ["quality", 0.05, { qualityPercent: 1 }],
  ["max_rounds", 0.02, { protocolRounds: 2 }],
  ["deadline", 0.02, { deadlineMs: 1_400 }],
  ["convergence", 1, { qualityPercent: 100, protocolRounds: 10, convergence: "distance" }],
  ["convergence", 1, { qualityPercent: 100, protocolRounds: 10, learningRate: 0.2 }],
  ["stagnation", 0.0013, { protocolRounds: 10, learningRate: 0.001 }],
])("refinement stops by %s", (rule, value, parameters) => {
  const { result } = play(
    { protocol: "refinement", ...parameters },
    `at 1.5 s: propose learning_rate = ${value}`,
    5,
  );
  expect(result.stoppedBy).toBe(rule);
});

test.each([3, 4])("every round of a refinement hears all %i agents in time", (nodes) => {
  const { result } = play({ protocol: "refinement", nodes }, "at 1.5 s: propose learning_rate = 0.02", 5.5);
  expect(result.rounds.map(({ suggestions }) => Object.keys(suggestions).length)).toEqual(
    Array(4).fill(nodes),
  );
});

test("a hierarchy decides although two of its three representatives are killed", () => {
  const plan = `${GOOD}\nat 1.65 s: kill n2:agent_04\nat 1.65 s: kill n3:agent_07`;
  const { state, events, votes, highlights } = play(
    { protocol: "hierarchical", agentsPerNode: 3, clusterSize: 3 },
    plan,
    3.5,
  );
  expect(state).toBe("active");
  expect(events.flatMap(({ representative }) => representative ?? [])).toEqual(["agent_05", "agent_08"]);
  expect(highlights).toEqual([{ number: 1, text: "2 representatives replaced" }]);
  expect(votes.filter(({ stage }) => stage === "silent").map(({ agent }) => agent)).toEqual([
    "agent_04",
    "agent_07",
  ]);
});

test.each(["silent", "equivocating", "delayed", "forging", "colluding"])(
  "PBFT decides although its primary is %s",
  (behaviour) => {
    const { state, messages, shown } = play(
      { protocol: "pbft", nodes: 4 },
      `at 1 s: make agent_01 ${behaviour}\n${GOOD}`,
      4.5,
    );
    expect(state).toBe("active");
    if (behaviour === "silent") expect(messages.map(({ kind }) => kind)).toContain("new-view");
    const labels = shown.phases.map(({ label }) => label).join(", ");
    expect(labels).toMatch(/^Vote, Request, .*Prepare, Commit, Reply$/);
    if (behaviour === "equivocating") expect(labels).toMatch(/Prepare, .*View change, New view, .*Prepare/);
  },
);

describe("the engine", () => {
  const SILENCE = "at 1 s: make agent_01 silent\nat 1 s: make agent_02 silent\n";

  test.each(["majority", "weighted"])("a user cancels a proposal under %s", (protocol) => {
    const { state, ends } = play(
      { protocol },
      `${SILENCE}${GOOD}\nat 2 s: cancel the proposal on learning_rate`,
      2.5,
    );
    expect(state).toBe("withdrawn");
    expect(ends).toEqual(protocol === "majority" ? [] : ["cancelled"]);
  });

  test("a session without a quorum ends at its deadline, and leaves no process", () => {
    const { state, ends, nodes } = play({ protocol: "auction", deadlineMs: 1_000 }, SILENCE + GOOD, 3);
    expect([state, ends]).toEqual(["expired", ["timed_out"]]);
    expect(
      nodes.flatMap((node) => node.processes().filter(({ label }) => label === "protocol_session")),
    ).toEqual([]);
  });

  test("a new session decides after the engine was killed", () => {
    const kills = ["n1", "n2", "n3"].map((node) => `at 1.65 s: kill ${node}:protocol_engine`).join("\n");
    const { state, events } = play({ protocol: "weighted" }, `${GOOD}\n${kills}`, 3);
    expect(state).toBe("active");
    expect(events.filter(({ name }) => name === "protocol.session_started")).toHaveLength(2);
  });

  test("while async_protocols is off, status calls and a second session wait for the first", () => {
    // The first is harmful, because a new learning rate would make the evidence for the second stale.
    const plan = "at 1.5 s: propose learning_rate = 0.001\nat 1.5 s: propose momentum = 0.8";
    const [blocking, cured] = ["off", "on"].map((async_protocols) => {
      const { nodes, events } = play({ protocol: "weighted", async_protocols }, plan, 4);
      expect(readProposals(nodes).map(({ state }) => state)).toEqual(["active", "rejected"]);
      return {
        second: events[1].name,
        ...readCalls(nodes).hotCalls.find(({ id }) => id === "async_protocols"),
      };
    });
    expect([blocking.second, cured.second]).toEqual(["protocol.session_ended", "protocol.session_started"]);
    expect(blocking.blocking.p99Ms).toBeGreaterThan(100);
    expect(blocking.blocking.count).toBeGreaterThan(2);
    expect(cured.cured.p99Ms).toBeLessThan(1);
  });
});

test("the comparison repeats the same inputs under each protocol", () => {
  const inputs = scriptOf(GOOD, platform.actions);
  const host = { resources: optionsFor("platform", 1).resources };
  const order = {
    scenario: "platform",
    seed: 1,
    parameters: { ...SMALL, nodes: 4 },
    defects: [],
    inputs,
    seconds: 3,
  };
  const [majority, pbft] = ["majority", "pbft"].map((protocol) =>
    runComparisonJob({ ...order, protocol }, host),
  );
  expect(majority).toMatchObject({ decided: 1, accepted: 1, messages: 8, violation: null });
  // Four calls, votes, requests and replies, and 2n(n − 1) messages between the replicas.
  expect(pbft).toMatchObject({ decided: 1, accepted: 1, messages: 16 + 24, violation: null });
  expect(pbft.decisionMs).toBeGreaterThan(majority.decisionMs);
});
