import { expect, test } from "vitest";
import { runSeed } from "#analysis/campaign/seed-run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { BEHAVIOURS } from "#mabeam/pbft/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { summarize } from "./readings.ts";

test.each(BEHAVIOURS)(
  "two %s replicas of seven: safe under random faults, and live after them, on every seed",
  { timeout: 120_000 },
  (behaviour) => {
    for (const seed of testSeeds([1, 2], 4)) {
      const options = optionsFor("pbft", seed, { replicas: 7, faulty: 2, behaviour });
      const phases = { defects: [], faultsUs: 6 * SECOND_US, healthyUs: SECOND_US, meanGapUs: 300_000 };
      const { violation, inputs, untilUs } = runSeed({ ...options, ...phases });
      expect({ seed, violation }).toEqual({ seed, violation: undefined });
      const run = openRun("pbft", seed, { ...options, inputs, isLean: true });
      const decisions = () => summarize(run.world.nodes).decisions;
      run.advance(untilUs, Number.POSITIVE_INFINITY);
      const wanted = decisions() + 3;
      while (decisions() < wanted && !run.stopped && run.world.nowUs < untilUs + 20 * SECOND_US)
        run.advance(run.world.nowUs + SECOND_US, Number.POSITIVE_INFINITY);
      expect({ seed, isLive: decisions() >= wanted, violation: run.checks.firstViolation }).toEqual({
        seed,
        isLive: true,
        violation: undefined,
      });
    }
  },
);

test("three colluding replicas of seven break agreement within 20 s on every seed", {
  timeout: 120_000,
}, () => {
  for (const seed of testSeeds([1, 2, 3, 4, 5], 30)) {
    const run = openRun(
      "pbft",
      seed,
      optionsFor("pbft", seed, { replicas: 7, faulty: 3, behaviour: "colluding" }),
    );
    run.advance(20 * SECOND_US, Number.POSITIVE_INFINITY);
    expect([seed, run.checks.firstViolation?.checker]).toEqual([seed, "pbft_agreement"]);
  }
});
