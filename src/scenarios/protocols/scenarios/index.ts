/** Four configurations of the platform, each with a script that shows why its protocol matters. */

import { summaryIn } from "#analysis/catalog.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import type { PlatformParameters, Preset } from "#mabeam/platform/index.ts";
import { platform, platformPreset } from "../../platform/index.ts";
import { SERVING } from "../../serving/index.ts";
import { manifest, SERVED_VOTE } from "../manifest.ts";
import { voteResults } from "./results.ts";
import { COMPARISON_SCRIPT, weightedScript } from "./scripts.ts";

function configure(
  id: (typeof manifest.scenarios)[number]["id"],
  defaults: Parameters,
  planOf: (parameters: PlatformParameters) => string,
  features: Preset["features"] = [],
): Scenario {
  return platformPreset({
    summary: summaryIn(manifest, id),
    features,
    defaults,
    results: voteResults,
    // Long enough for several rounds, and for replacing a representative.
    campaignParameters: { deadlineMs: 4_000, agentsPerNode: defaults["agentsPerNode"] ?? 1 },
    script: (parameters) => scriptOf(planOf(parameters), platform.actions),
  });
}

export const SCENARIOS: readonly Scenario[] = [
  configure(
    "voting-protocols",
    // With the usual latency objective, a batch size of 16 would be close to the limit of fast answers.
    { ...SERVED_VOTE, taskEveryMs: 500, requestsPerSecond: 100, maxBatchSize: 16, latencyObjectiveMs: 200 },
    () => COMPARISON_SCRIPT,
    [SERVING],
  ),
  configure(
    "weighted-voting",
    { protocol: "weighted", nodes: 3, agentsPerNode: 1, weightCapPercent: 23 },
    weightedScript,
  ),
  configure(
    "iterative-refinement",
    { protocol: "refinement", nodes: 3, agentsPerNode: 2, protocolRounds: 6, qualityPercent: 60 },
    () => "at 1 s: propose learning_rate = 0.02",
  ),
  configure(
    "hierarchical-consensus",
    { protocol: "hierarchical", nodes: 3, agentsPerNode: 3, clusterSize: 3 },
    () => "at 1.5 s: propose batch_size = 8",
  ),
];
