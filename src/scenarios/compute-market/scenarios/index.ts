/** compute-market: six agents that compete for the training slots of each round. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "compute-market"),
    features: [FEATURE],
    defaults: { nodes: 3, taskEveryMs: 500, learningRate: 0.03, trialEveryTasks: 3 },
  }),
];
