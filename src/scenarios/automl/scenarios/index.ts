/** automl: the platform's agents search for a pipeline, and a test split that none of them has seen judges it. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "automl"),
    features: [FEATURE],
    defaults: { nodes: 3, learningRate: 0.1, taskEveryMs: 1_500, trialEveryTasks: 0 },
    campaignParameters: { trialEveryTasks: 0 },
  }),
];
