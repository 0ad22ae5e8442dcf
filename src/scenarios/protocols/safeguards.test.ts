// @module-tag slow
// A lying PBFT coordinator and a lying bidder on the running platform, with and without `protocolSafeguards`.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readProposals } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "../platform/index.ts";

const SMALL = { nodes: 2, agentsPerNode: 2, trialEveryTasks: 0, protocolSafeguards: true };

function play(parameters, plan, seconds, seed = 1) {
  const options = optionsFor("platform", seed, { ...SMALL, ...parameters });
  const run = new Run({ ...options, inputs: scriptOf(plan, platform.actions), isLean: true });
  const refusals = [];
  run.onDomainEvent = ({ name, data }) => name === "protocol.tally_refused" && refusals.push(data.reason);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  const proposals = readProposals(run.world.nodes).toReversed();
  const accepted = proposals.map(({ state }) => ["accepted", "active", "settled"].includes(state));
  return { run, refusals, proposals, accepted };
}

describe.each([
  ["forge", /authenticator on the ballot of agent_01 is invalid/],
  ["alter", /authenticator on the ballot of agent_0. is invalid/],
  ["replay", /authenticator on the ballot of agent_0. is invalid/],
  ["duplicate", /agent_04 is listed twice/],
  ["ignore", /0 replicas vouch for the verdict, and it takes 2/],
])("a coordinator that tries to %s ballots", (lie, reason) => {
  const plan = `at 1 s: propose learning_rate = 0.05
    at 1.8 s: let the coordinator ${lie} ballots for 1 s
    ${lie === "duplicate" ? "at 1.8 s: make agent_04 colluding" : ""}
    at 2 s: propose learning_rate = 0.00001`;

  test("is refused, and the real ballots decide once it is honest", () => {
    const { proposals, refusals } = play({ protocol: "pbft" }, plan, 4.2);
    expect(refusals).toEqual([expect.stringMatching(reason)]);
    expect(proposals.map(({ state }) => state)).toEqual(["active", "rejected"]);
  });

  test("succeeds without the safeguards", () => {
    expect(play({ protocol: "pbft", protocolSafeguards: false }, plan, 3).accepted).toEqual([true, true]);
  });
});

test("a lying coordinator's standby brings the real verdict, also after a restart of the engine", () => {
  const plan = `at 1 s: let the coordinator forge ballots
    at 1.5 s: propose learning_rate = 0.00001
    at 2 s: kill n1:protocol_engine
    at 2 s: kill n2:protocol_engine`;
  const { proposals } = play({ protocol: "pbft", deadlineMs: 1_600 }, plan, 4);
  expect(proposals.map(({ state }) => state)).toEqual(["rejected"]);
});

describe("an auction with one colluder", () => {
  const harm = (atS, at) => `at ${atS} s: propose learning_rate = 0.0000${3 - at}`;
  const lies = [1.5, 2.5].map(harm).join("\n");
  const plan = `at 1 s: make agent_02 colluding\n${lies}`;

  test.each([
    ["is decided by it every time without caps", false],
    ["is never decided by it with caps", true],
  ])("%s", (_what, protocolSafeguards) => {
    const { accepted } = play({ protocol: "auction", protocolSafeguards }, plan, 3.6);
    expect(accepted).toEqual([!protocolSafeguards, !protocolSafeguards]);
  });
});

test("honest bidders tune as they do without caps", () => {
  const [capped, free] = [true, false].map((protocolSafeguards) =>
    play({ protocol: "auction", protocolSafeguards, trialEveryTasks: 1, agentsPerNode: 2 }, "", 10, 2),
  );
  expect(capped.accepted.filter(Boolean).length).toBeGreaterThan(1);
  expect(capped.accepted).toEqual(free.accepted);
});

test.each(["pbft", "auction"])("%s keeps its promise with signatures and on edge devices", (protocol) => {
  const liar =
    protocol === "pbft" ? "let the coordinator ignore ballots for 1.5 s" : "make agent_02 colluding";
  const plan = `at 1.2 s: propose learning_rate = 0.05
    at 3 s: ${liar}
    at 3.1 s: propose learning_rate = 0.00003
    at 6 s: propose learning_rate = 0.00002
    at 7 s: propose learning_rate = 0.00001`;
  const { accepted } = play({ protocol, with: "edge+security", agentsPerNode: 1, nodes: 4 }, plan, 8.2);
  expect(accepted).toEqual([true, false, false, false]);
});
