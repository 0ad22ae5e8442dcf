/** Three configurations of the platform, each with a script that shows what defines its protocol. */

import { summaryIn } from "../../../analysis/catalog.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import type { PlatformParameters } from "../../../platform/cluster/index.ts";
import { platform, platformPreset } from "../../dashboard/index.ts";
import { manifest } from "../manifest.ts";

function configure(
  id: (typeof manifest.scenarios)[number]["id"],
  defaults: PlatformParameters,
  plan: string,
): Scenario {
  return platformPreset({
    summary: summaryIn(manifest, id),
    defaults,
    // Long enough for several rounds, and for replacing a representative.
    campaignParameters: { deadlineMs: 4_000, agentsPerNode: defaults.agentsPerNode ?? 1 },
    script: scriptOf(plan, platform.actions),
  });
}

export const SCENARIOS: readonly Scenario[] = [
  configure(
    "weighted-voting",
    { protocol: "weighted", nodes: 3, agentsPerNode: 1, weightCapPercent: 23 },
    `at 3.5 s: add an agent
     at 3.6 s: add an agent
     at 4.2 s: propose momentum = 0.7`,
  ),
  configure(
    "iterative-refinement",
    { protocol: "refinement", nodes: 3, agentsPerNode: 2, protocolRounds: 6, qualityPercent: 60 },
    "at 1 s: propose learning_rate = 0.02",
  ),
  configure(
    "hierarchical-consensus",
    { protocol: "hierarchical", nodes: 3, agentsPerNode: 3, clusterSize: 3 },
    `at 4 s: propose batch_size = 8
     at 4.05 s: stop agent_04 for 3 s
     at 4.05 s: stop agent_07 for 3 s`,
  ),
];
