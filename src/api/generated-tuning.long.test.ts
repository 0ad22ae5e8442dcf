// @module-tag gate
// Generated live tuning problems. That tuning does no harm holds for every seed; how often it gains is the benchmark's figure.

import { expect, test } from "vitest";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { scoreProblem } from "./testkit/tuning-problems/score.ts";
import { scoreInterestProblem } from "./testkit/tuning-problems/score-interests.ts";

const OPTIONS = { checks: true };

// A shared resource whose objective the load pushes over its budget.
test.each(testSeeds([85], 10))(
  "tuning breaks no objective and no invariant in the problem with seed %i",
  async (seed) => {
    const { description, ...score } = await scoreProblem({ seed, ...OPTIONS });
    expect(score, description).toMatchObject({
      brokenObjectives: [],
      hasNegativeLatency: false,
      violation: undefined,
    });
  },
  300_000,
);

// Three interests, one of which starts past its limit; two objectives whose trials disturb each other; a limit to be reached
// between spikes of a load that the variables do not name; a noisy gain whose trial is far worse for another interest;
// a gain that shows in another interest's trial just before the load changes; and an old value beside a variable that has moved.
test.each(testSeeds([6, 7068, 910_007, 11_035, 1_500_008, 1_820_010], 10))(
  "the agents keep the limits and settle in the problem with interests of seed %i",
  async (seed) => {
    const { description, ...score } = await scoreInterestProblem({ seed, ...OPTIONS });
    expect(score, description).toMatchObject({
      brokenObjectives: [],
      brokenLimits: [],
      betterForAll: undefined,
      goesBackAndForth: false,
      sacrificed: [],
      violation: undefined,
    });
  },
  300_000,
);

test("late harm under a ramp and a partition is tuned to most of the possible gain", async () => {
  expect(await scoreProblem({ seed: 13, ...OPTIONS })).toMatchObject({ hasGain: true, violation: undefined });
}, 300_000);
