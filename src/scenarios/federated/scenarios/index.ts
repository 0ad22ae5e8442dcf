/** federated: the platform's agents train one global model by FedAvg, each on its own skewed shard. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "federated"),
    features: [FEATURE],
    defaults: { batchSize: 16, trialEveryTasks: 0 },
    defaultsAlone: { localTrials: false },
    campaignParameters: { nodes: 3, trialEveryTasks: 0, aggregator: "median", poisoned: 1 },
  }),
];
