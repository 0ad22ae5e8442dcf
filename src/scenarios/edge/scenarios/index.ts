/** edge: three nodes in the cloud and three devices, with one agent each. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "edge"),
    features: [FEATURE],
    defaults: { nodes: 6, agentsPerNode: 1 },
    defaultsAlone: { meteredVotes: false },
    // Without other features' jobs, only a smaller battery runs low within a campaign run.
    campaignParameters: { batteryMillijoules: 160, chargeMilliwatts: 10 },
  }),
];
