/** primitives: five agents of unequal speed train in synchronous rounds, on a budget that is too small for them. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "primitives"),
    features: [FEATURE],
    defaults: { agentsPerNode: 1, learningRate: 0.1, taskEveryMs: 500, arrivalsMs: "50/75/180/60/200" },
    defaultsAlone: { trialEveryTasks: 0 },
    campaignParameters: { nodes: 3, agentsPerNode: 1, taskEveryMs: 500, trialEveryTasks: 0 },
  }),
];
