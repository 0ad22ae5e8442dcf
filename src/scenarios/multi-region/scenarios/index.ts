/** multi-region: one agent a node, so that the on-demand agents are a large part of the work. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "multi-region"),
    features: [FEATURE],
    defaults: { agentsPerNode: 1 },
    campaignParameters: { nodes: 3 },
  }),
];
