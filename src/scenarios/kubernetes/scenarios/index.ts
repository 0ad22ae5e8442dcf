/** kubernetes: five voters, and two further pods that the autoscaler may remove. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "kubernetes"),
    features: [FEATURE],
    defaults: { nodes: 7, agentsPerNode: 1 },
    campaignParameters: { nodes: 3 },
  }),
];
