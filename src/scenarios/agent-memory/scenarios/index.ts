/** agent-memory: the platform's hyperparameter search, with frequent trials. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "agent-memory"),
    features: [FEATURE],
    defaults: { nodes: 3, trialEveryTasks: 3 },
  }),
];
