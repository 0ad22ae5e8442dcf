// @module-tag slow
// The protocols on the running platform: a corrupt PBFT coordinator, lying bidders, and ballots that come late.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { defineFeature } from "#api/define-feature.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readProposals } from "#mabeam/platform/index.ts";
import { optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";

const SMALL = { nodes: 2, agentsPerNode: 2, trialEveryTasks: 0, taskEveryMs: 5_000 };

/** Every agent measures that a higher value is better, unless `more` says otherwise. */
function variable(name, more = {}) {
  return { name, type: "integer", min: 1, max: 100, initial: 50, measure: (value) => 200 - value, ...more };
}

function play(parameters, plan, seconds, variables = [variable("a"), variable("b")]) {
  const scenario = scenarioNamed("platform").withFeatures([defineFeature({ id: "mine", variables })]).value;
  const options = optionsFor("platform", 1, { ...SMALL, ...parameters });
  const run = new Run({ ...options, scenario, inputs: scriptOf(plan, scenario.actions), isLean: true });
  const events = [];
  run.onDomainEvent = ({ name }) => events.push(name);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  const proposals = readProposals(run.world.nodes).toReversed();
  return {
    proposals,
    ends: proposals.map(({ state }) => (["active", "settled"].includes(state) ? "accepted" : state)),
    count: (event) => events.filter((name) => name === `protocol.${event}`).length,
  };
}

/** An agent takes this long over one ballot. */
function slow(seconds) {
  return { samples: 1, costUs: seconds * 500_000 };
}

describe("a PBFT coordinator that stays corrupt is replaced", () => {
  test.each([
    ["forge", 1],
    ["alter", 1],
    ["replay", 1],
    ["duplicate", 1],
    ["ignore", 1],
    ["stall", 2],
    ["withhold", 1],
  ])("when it tries to %s ballots", (lie, replacements) => {
    const plan = `at 0.9 s: let the coordinator ${lie} ballots
      at 1 s: propose a = 60
      ${lie === "duplicate" ? "at 1.4 s: make agent_04 colluding" : ""}
      at 1.5 s: propose b = 40`;
    const { ends, count } = play({ protocol: "pbft", deadlineMs: 2_000 }, plan, 3);
    expect(ends).toEqual(["accepted", "rejected"]);
    expect(count("coordinator_replaced")).toBe(replacements);
  });

  test("when the ballots that it withholds could pass for those of silent agents", () => {
    const dissent = variable("a", {
      measure: (value, { agentIndex }) => (agentIndex === 0 ? value : 200 - value),
    });
    const plan = "at 0.9 s: let the coordinator withhold ballots\nat 1 s: propose a = 60";
    const { ends, count } = play({ protocol: "pbft" }, plan, 4, [dissent]);
    expect([ends, count("tally_refused"), count("coordinator_replaced")]).toEqual([["accepted"], 0, 1]);
  });

  test("when it withholds a ballot, and three of ten agents lie too", () => {
    const liars = ["08", "09", "10"].map((agent) => `at 0.9 s: make agent_${agent} forging`).join("\n");
    const plan = `${liars}\nat 0.9 s: let the coordinator withhold ballots\nat 1 s: propose a = 60`;
    expect(play({ protocol: "pbft", agentsPerNode: 5 }, plan, 4).ends).toEqual(["accepted"]);
  });

  test("when the ballots take 6 s, and after a restart of the engine", () => {
    const plan = `at 0.9 s: let the coordinator stall ballots
      at 1 s: propose a = 60
      at 2.5 s: kill n1:protocol_engine
      at 2.5 s: kill n2:protocol_engine`;
    expect(play({ protocol: "pbft" }, plan, 9.5, [variable("a", slow(6))]).ends).toEqual(["accepted"]);
  });
});

describe("an auction of ten", () => {
  const TEN = { protocol: "auction", agentsPerNode: 5 };
  const liars = (count, behaviour) =>
    Array.from({ length: count }, (_, at) => `at 0.9 s: make agent_0${at + 1} ${behaviour}`).join("\n");

  test.each([
    [1, "forging"],
    [3, "forging"],
    [4, "colluding"],
  ])("is not decided by %i %s agents, in either direction", (count, behaviour) => {
    const plan = `${liars(count, behaviour)}\nat 1 s: propose a = 51\nat 1 s: propose b = 49`;
    expect(play(TEN, plan, 2).ends).toEqual(["accepted", "rejected"]);
  });

  test("lets four that measure severe harm outbid six small gains every time, also when they bid late", () => {
    // The six have far larger costs, so the pooled result is a gain, and only the auction protects the four.
    const measure = (value, { agentIndex }) =>
      agentIndex % 5 < 3 ? (value === 50 ? 10_000 : 9_000) : value === 50 ? 1 : 100;
    const plan = `at 1 s: propose a = 60
      at 1.5 s: propose a = 61
      ${["04", "05", "09", "10"].map((agent) => `at 1.9 s: make agent_${agent} delayed`).join("\n")}
      at 2 s: propose a = 62`;
    const { proposals, ends } = play(TEN, plan, 4.6, [variable("a", { measure })]);
    expect(ends).toEqual(["rejected", "rejected", "rejected"]);
    expect(proposals.map((one) => [one.for, one.against])).toEqual(new Array(3).fill([6, 4]));
  });
});

describe("liars among ten", () => {
  const turn = (behaviour, ...numbers) =>
    numbers.map((number) => `at 0.9 s: make agent_0${number} ${behaviour}\n`).join("");
  const GOOD_AND_BAD = "at 3 s: propose a = 60\nat 3 s: propose b = 40";

  test.each([
    ["three colluders", turn("colluding", 1, 2, 3)],
    ["three forgers", turn("forging", 1, 2, 3)],
    ["three forgers and a silent agent", turn("forging", 1, 2, 3) + turn("silent", 4)],
  ])("%s do not decide a weighted vote", (_who, liars) => {
    const parameters = { protocol: "weighted", agentsPerNode: 5, taskEveryMs: 750 };
    expect(play(parameters, liars + GOOD_AND_BAD, 11).ends).toEqual(["accepted", "rejected"]);
  });

  test("six forgers vote against their own measurements, although they have reversed the pooled verdict", () => {
    const { proposals } = play({ agentsPerNode: 5 }, turn("forging", 1, 2, 3, 4, 5, 6) + GOOD_AND_BAD, 5);
    const ballotsOfForgers = ({ votes }) =>
      new Set(votes.filter(({ agent }) => agent <= "agent_06").map(({ decision }) => decision));
    expect(proposals.map(ballotsOfForgers)).toEqual([new Set(["reject"]), new Set(["accept"])]);
    expect(proposals.map((one) => one.for > 5)).toEqual([false, true]);
  });
});

describe("ballots that all come seconds after the question", () => {
  test.each([
    ["weighted", 6],
    ["pbft", 6],
    ["hierarchical", 6],
    ["auction", 6],
    ["negotiation", 6],
    // Refinement asks for two ballots at once.
    ["refinement", 3],
  ])("decide a %s vote, and nobody is replaced", (protocol, seconds) => {
    const parameters = { protocol, agentsPerNode: 3, clusterSize: 2 };
    const { ends, count } = play(parameters, "at 1 s: propose a = 60", 11, [variable("a", slow(seconds))]);
    expect(ends).toEqual(["accepted"]);
    expect([count("representative_replaced"), count("coordinator_replaced")]).toEqual([0, 0]);
  });

  test("still leave time to replace a representative that falls silent", () => {
    const plan = "at 1 s: propose a = 60\nat 2 s: make agent_01 silent";
    const parameters = { protocol: "hierarchical", agentsPerNode: 3, clusterSize: 3 };
    const { ends, count } = play(parameters, plan, 5, [variable("a", slow(3))]);
    expect([ends, count("representative_replaced")]).toEqual([["accepted"], 1]);
  });
});
