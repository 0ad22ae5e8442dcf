// Ten agents on five nodes vote on a smaller batch: six gain faster answers, and four lose headroom within their limit.

import { describe, expect, test } from "vitest";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readTeam } from "#mabeam/platform/index.ts";
import { TUNING } from "#mabeam/tuning/model/index.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";

const SERVICE = {
  ...{
    ...SMALL_SERVICE,
    with: "serving",
    nodes: 5,
    agentsPerNode: 2,
    tuning: "off",
  },
  ...{ examplesPerTask: 16, requestsPerSecond: 50, maxBatchSize: 8, batchWaitMs: 0 },
};

/** `fault` happens as soon as the trial has ended, while the ballots are on their way. */
function vote(protocol: string, plan: readonly string[], fault?: (leader: number) => string) {
  const lines = [...plan, "at 6 s: propose inference_batch_size = 2"];
  const { run } = playFeatures({ ...SERVICE, protocol }, lines.join("\n"));
  const { world } = run;
  const proposal = () => readTeam(world.nodes).proposals.find(({ hasInterests }) => hasInterests);
  const runUntil = (isReached: () => boolean, stepUs: number): void => {
    while (!isReached() && world.nowUs < 20_000_000)
      run.advance(world.nowUs + stepUs, Number.POSITIVE_INFINITY);
  };
  if (fault !== undefined) {
    runUntil(() => proposal()?.stakes !== undefined, 2_000);
    expect(proposal().state).toBe("open");
    const line = `at 0 s: ${fault(readTeam(world.nodes)[TUNING].coordinator + 1)}`;
    expect(giveInput(world, scriptOf(line, world.scenario.actions)[0].action).ok).toBe(true);
  }
  runUntil(() => proposal()?.transitions[1] !== undefined, 100_000);
  expect(run.checks.firstViolation).toBeUndefined();
  const { stakes, transitions, votes } = proposal();
  expect([stakes.priority, ...stakes.stances.map(({ cause }) => cause)]).toEqual([
    "protocol",
    "gain",
    "loss",
  ]);
  return { verdict: transitions[1]?.state, votes };
}

describe.each([
  ["majority", "accepted"],
  ["weighted", "accepted"],
  ["refinement", "accepted"],
  // The two clusters of three agents have a majority for speed.
  ["hierarchical", "accepted"],
  // Six are no quorum, four do not consent, and headroom loses more than speed gains.
  ["pbft", "rejected"],
  ["negotiation", "rejected"],
  ["auction", "rejected"],
])("under %s the change is %s", (protocol, verdict) => {
  test("although two agents of the winning side vote for the other", () => {
    const liars = verdict === "accepted" ? ["agent_03", "agent_05"] : ["agent_02", "agent_04"];
    const outcome = vote(
      protocol,
      liars.map((agent) => `at 1 s: make ${agent} forging`),
    );
    expect(outcome.votes.filter(({ decision }) => decision === "accept")).toHaveLength(
      verdict === "accepted" ? 4 : 8,
    );
    expect(outcome.verdict).toBe(verdict);
  });

  test.each([
    ["a follower crashes", (leader: number) => `crash n${(leader % 5) + 1}`],
    ["the leader is cut off", (leader: number) => `cut off n${leader}`],
  ])("although %s during the vote", (_, fault) => {
    expect(vote(protocol, [], fault).verdict).toBe(verdict);
  });
});

test("an auction that has no measurements to go by still caps a liar's bid", () => {
  const plan = "at 1 s: make agent_02 forging\nat 2 s: propose agents.replicate_every_tasks = 4";
  const { run, summaryAt } = playFeatures({ ...SERVICE, protocol: "auction", requestsPerSecond: 0 }, plan);
  summaryAt(9);
  const { stakes, state, votes } = readTeam(run.world.nodes).proposals.find(
    ({ hasInterests }) => hasInterests,
  );
  const inFavour = votes.filter(({ decision }) => decision === "accept");
  expect([stakes, state, inFavour.length]).toEqual([undefined, "rejected", 1]);
});
