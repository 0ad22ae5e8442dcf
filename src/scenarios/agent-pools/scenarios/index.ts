/** agent-pools: three pools of three agents. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "agent-pools"),
    features: [FEATURE],
    defaults: { nodes: 3, agentsPerNode: 3, taskEveryMs: 1_500 },
    inlinedSection: "pools",
  }),
];
