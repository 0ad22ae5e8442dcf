import { expect, test } from "vitest";
import { fitBoosting } from "#ml/boosting/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { drawFaults, sparingLastAgent } from "#testing/testkit/sim/random-faults.ts";
import { readBoosting, readPhase } from "./readings.ts";

const PHASES = { faultsUs: 6_000_000, healthyUs: 0, meanGapUs: 200_000 };

test.each(testSeeds([1, 27002], 6))(
  "training ends with the model of one learner after the random faults of seed %i",
  (seed) => {
    const given = { ...scenarioNamed("boosting").campaignParameters, boostingRounds: 12 };
    const options = optionsFor("boosting", seed, given);
    const inputs = sparingLastAgent(drawFaults(options, PHASES).inputs, options);
    const run = openRun("boosting", seed, { ...options, inputs, isLean: true });
    const { nodes } = run.world;
    for (let seconds = 8; seconds <= 40 && readPhase(nodes) !== "done"; seconds++)
      run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    const { phase, task, hyperparameters, tested } = readBoosting(nodes);
    expect(phase).toBe("done");
    expect(tested.model).toEqual(fitBoosting(task.frame, task.train, task.validation, hyperparameters));
  },
  60_000,
);
