// The pages agree with each other under random faults.
import { test } from "vitest";
import { testSeeds } from "../../../dev/testkit/seeds.ts";
import { comparePages } from "../../../dev/testkit/sim/page-agreement.ts";
import { NEWEST_EDITION } from "../../../engine/world/edition.ts";

const CLUSTERS = [{}, { nodes: 7 }, { with: "edge" }, { edition: NEWEST_EDITION }];
const RUNS = testSeeds([20_813, 20_814]).flatMap((first) =>
  CLUSTERS.map((parameters, i) => [first + i, parameters]),
);

test.each(RUNS)("seed %i with %o", { timeout: 120_000 }, (seed, parameters) =>
  comparePages(seed, { agentsPerNode: 1, taskEveryMs: 1_000, ...parameters }, 18),
);
