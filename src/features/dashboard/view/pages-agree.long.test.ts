// The pages agree with each other under random faults, on other seeds every day.
import { test } from "vitest";
import { comparePages } from "../../../dev/testkit/sim/page-agreement.ts";

const SEED = Math.floor(Date.now() / 86_400_000);

test.each([
  [SEED, {}],
  [SEED + 1, { nodes: 7 }],
  [SEED + 2, { with: "edge" }],
])("seed %i with %o", { timeout: 120_000 }, (seed, parameters) =>
  comparePages(seed, { agentsPerNode: 1, taskEveryMs: 1_000, ...parameters }, 18),
);
