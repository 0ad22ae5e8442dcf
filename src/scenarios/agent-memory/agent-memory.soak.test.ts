// What memory saves, on eight seeds. ui/outcome.long.test.ts makes the comparison on one seed.

import { expect, test } from "vitest";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

function resultsOf(useMemory) {
  const summaries = SEEDS.map((seed) => {
    const options = optionsFor("agent-memory", seed, { useMemory });
    const run = openRun("agent-memory", seed, { ...options, isLean: true });
    run.advance(60_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return options.scenario.summarize(run.world.nodes, options);
  });
  const meanOf = (pick) => summaries.reduce((sum, one) => sum + pick(one), 0) / SEEDS.length;
  return { trials: meanOf(({ memory }) => memory.trialsRun), accuracy: meanOf(({ accuracy }) => accuracy) };
}

test("in a minute, memory saves a fifth of the trials on the same seeds and costs less than a point of accuracy", () => {
  const [remembering, forgetful] = [true, false].map(resultsOf);
  expect(remembering.trials).toBeLessThan(0.8 * forgetful.trials);
  expect(remembering.accuracy).toBeGreaterThan(forgetful.accuracy - 0.01);
}, 300_000);
