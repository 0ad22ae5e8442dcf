/** serving: the platform's agents publish their models, and every node serves them. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";
import { tuningDay } from "./day.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "serving"),
    features: [FEATURE],
    // A visitor's drawing should meet a useful model within seconds.
    defaults: {
      nodes: 3,
      agentsPerNode: 1,
      learningRate: 0.1,
      momentum: 0.7,
      batchSize: 16,
      taskEveryMs: 250,
      trialEveryTasks: 40,
    },
    campaignParameters: { taskEveryMs: 500, trialEveryTasks: 6 },
  }),
  tuningDay,
];
