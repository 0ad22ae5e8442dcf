// The landing page's team against its well-tuned learner, and a change of network beside the features that use agents' models.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { takePlatformSample } from "#mabeam/platform/index.ts";
import { NARROW_START, play, WIDEN, widthsIn } from "#testing/testkit/sim/network-change.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { gapOf, LANDING_SEED } from "../testkit/team-accuracy.ts";

// Seed 2 is among the worst of the sample in network.soak.test.ts.
test.each([
  [LANDING_SEED, 1],
  [2, 1.5],
])("on seed %i the team's gap to the tuned learner is below %d", (seed, points) => {
  expect(gapOf(seed)).toBeLessThan(points);
});

test("agents widen a network that is too narrow by themselves", () => {
  const team = { nodes: 1, agentsPerNode: 7, taskEveryMs: 300, trialEveryTasks: 1 };
  const run = new Run(optionsFor("platform", 1, { ...NARROW_START, ...team }));
  for (let second = 0; second < 20 && widthsIn(run).every((width) => width === 4 || second === 0); second++)
    play(run, 1);
  expect(widthsIn(run)).toContain(8);
});

const FEATURES = [
  { with: "serving" },
  // On shards with few classes each, the vote would be lost.
  { with: "federated,serving", alpha: 100, poisoned: 1, aggregator: "median", meanBaseline: true },
  { with: "primitives,serving" },
  { with: "edge" },
  { with: "agent-memory" },
  { with: "compute-market" },
  { with: "ml-sessions,agent-pools" },
];

test.each(FEATURES)("the network grows and shrinks with $with", (features) => {
  const run = new Run(optionsFor("platform", 1, { ...NARROW_START, agentsPerNode: 1, ...features }));
  play(run, 2);
  // A federated vote and the round that widens the global model take almost 6 s.
  play(run, features.with === "federated,serving" ? 7 : 5, WIDEN);
  expect(widthsIn(run)).toContain(40);
  // A device has to charge its battery for the task that shrinks its model, and a bidder has to win a slot for it.
  const seconds = { edge: 8, "compute-market": 12 }[features.with] ?? 5;
  play(run, seconds, { kind: "rollback", target: "hidden_units" });
  expect(widthsIn(run)).toEqual([4]);
  expect(takePlatformSample(run.world.nodes).restarts).toBe(0);
});
