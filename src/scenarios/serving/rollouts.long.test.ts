// The headline combination at its defaults: no seed loses a request in a rollout.

import { expect, test } from "vitest";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";

test.each(testSeeds([1], 3))(
  "a federated model is served through a rollout of signed nodes (seed %i)",
  (seed) => {
    const parameters = { with: "federated+kubernetes+security+serving" };
    const { run, summaryAt } = playFeatures(parameters, "at 10 s: update the pods", seed);
    const { serving, kubernetes } = summaryAt(34);
    expect(kubernetes.operations).toMatchObject([{ isOver: true, quorumLostUs: 0 }]);
    expect(serving.failed).toBe(0);
    expect(serving.succeeded).toBeGreaterThan(1_300);
    expect(run.checks.firstViolation).toBeUndefined();
  },
  300_000,
);
