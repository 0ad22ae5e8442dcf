// The landing page's team against its well-tuned learner, and a change of network beside the features that use agents' models.

import { expect, test } from "vitest";
import { Run } from "../../../analysis/run/run.ts";
import { DEFAULT_SCENARIO } from "../../../catalog/summaries.ts";
import { todaysSeeds, todaysShare } from "../../../dev/testkit/rotation.ts";
import { NARROW_START, play, WIDEN, widthsIn } from "../../../dev/testkit/sim/network-change.ts";
import { optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { takePlatformSample } from "../../../platform/cluster/index.ts";
import { readHistory } from "../view/history.ts";

const LANDING_SEED = 42;

/** How many points the landing page's team is behind its tuned learner after 30 s. */
function gapOf(seed: number): number {
  const run = new Run({ ...optionsFor(DEFAULT_SCENARIO.id, seed, DEFAULT_SCENARIO.preset), checks: false });
  run.advance(30_000_000, Number.POSITIVE_INFINITY);
  // The learner catches up over several readings.
  let history = readHistory(run, []);
  while (history.lines["One well-tuned learner"].at(-1) === null) history = readHistory(run, []);
  const { Agents: agents, "One well-tuned learner": learner } = history.lines;
  expect(learner.at(-1)).toBeGreaterThan(98);
  expect(agents[10]).toBeGreaterThan(history.baselines.Control[10] + 3);
  return learner.at(-1) - agents.at(-1);
}

// A single seed can end more than a point behind, as seed 8 does with 1.1.
test("the team ends within a point of the tuned learner on the landing page's seed, and on average with others", () => {
  const gaps = [LANDING_SEED, ...todaysSeeds(9, 9)].map(gapOf);
  expect(gaps[0]).toBeLessThan(1);
  expect(Math.max(...gaps)).toBeLessThan(1.5);
  expect(gaps.reduce((sum, gap) => sum + gap) / gaps.length, `gaps ${gaps}`).toBeLessThan(1);
}, 240_000);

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

test.each(todaysShare(FEATURES, 7))("the network grows and shrinks with $with", (features) => {
  const run = new Run(optionsFor("platform", 1, { ...NARROW_START, agentsPerNode: 1, ...features }));
  play(run, 2);
  play(run, 5, WIDEN);
  expect(widthsIn(run)).toContain(40);
  // A device has to charge its battery for the task that shrinks its model.
  play(run, features.with === "edge" ? 8 : 5, { kind: "rollback", target: "hidden_units" });
  expect(widthsIn(run)).toEqual([4]);
  expect(takePlatformSample(run.world.nodes).restarts).toBe(0);
});
