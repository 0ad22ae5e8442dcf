/** boosting: the platform's agents grow gradient-boosted trees from their shards' histograms. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { adaptScenario } from "#mabeam/platform/index.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

const preset = platformPreset({
  summary: summaryIn(manifest, "boosting"),
  features: [FEATURE],
  defaults: { nodes: 3, learningRate: 0.1, trialEveryTasks: 0, levelMs: 0 },
  // The agents' neural network goes on learning, but is not the subject.
  defaultsAlone: { taskEveryMs: 5_000 },
  campaignParameters: { trialEveryTasks: 0, taskEveryMs: 5_000 },
});

// A campaign's healthy phase must be long enough for the liveness invariant to judge it.
export const SCENARIOS: readonly Scenario[] = [
  adaptScenario(preset, (scenario) => ({ ...scenario, extraHealthyUs: 4_000_000 })),
];
