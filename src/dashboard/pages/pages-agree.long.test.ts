// The pages agree with each other under random faults. Serving's named-figures test does the same with requests.
import { test } from "vitest";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { comparePages } from "#testing/testkit/sim/page-agreement.ts";

const CLUSTERS = [{}, { nodes: 7 }, { with: "edge" }];
const RUNS = testSeeds([20_813, 20_814]).flatMap((first) =>
  CLUSTERS.map((parameters, i) => [first + i, parameters]),
);

test.each(RUNS)("seed %i with %o", { timeout: 120_000 }, (seed, parameters) =>
  comparePages(seed, { agentsPerNode: 1, taskEveryMs: 1_000, ...parameters }, 18),
);
