/** ml-sessions: agents with models of their own, which differ enough for an ensemble to gain from them. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "ml-sessions"),
    features: [FEATURE],
    // Good initial values, so that the agents have usable models within a few seconds.
    defaults: { nodes: 3, learningRate: 0.05, momentum: 0.9, taskEveryMs: 400, shareModels: false },
  }),
];
