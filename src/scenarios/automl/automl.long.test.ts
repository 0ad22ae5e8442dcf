import { expect, test } from "vitest";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { drawFaults, sparingLastAgent } from "#testing/testkit/sim/random-faults.ts";
import { summarizeSearch } from "./readings.ts";

const PHASES = { faultsUs: 6_000_000, healthyUs: 0, meanGapUs: 200_000 };

// Odd seeds select by vote, and even ones by auction. Seed 20271105 raises the number of rounds to 11.
test.each(testSeeds([1, 2, 20271105, 27002], 6))(
  "the search ends with a test score after the random faults of seed %i",
  (seed) => {
    const given = { ...scenarioNamed("automl").campaignParameters, selection: seed % 2 ? "vote" : "auction" };
    const options = optionsFor("automl", seed, given);
    const inputs = sparingLastAgent(drawFaults(options, PHASES).inputs, options);
    const run = openRun("automl", seed, { ...options, inputs, isLean: true });
    const testScore = () => summarizeSearch(run.world.nodes)?.testScore;
    const rounds = Math.max(given.rounds, ...inputs.map(({ action }) => action.rounds ?? 0));
    for (let seconds = 8; seconds <= 7 + 6 * rounds && !testScore(); seconds++)
      run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    expect(testScore()).toBeGreaterThan(0.85);
  },
  600_000,
);
