/** platform: the Foundation services, Raft, distributed supervision and the learning agents, running as one system. */

import { summaryIn } from "#analysis/catalog.ts";
import { readLosses } from "#analysis/cluster/losses.ts";
import { inBaseUnit } from "#analysis/exports/prometheus-names.ts";
import { scrape } from "#analysis/exports/scrape.ts";
import { inviteToKillLeader } from "#analysis/run/invitations.ts";
import { NETWORK_CHECKERS } from "#beam/world/checkers/network/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { ALERT_ACTIONS } from "#foundation/alerts/index.ts";
import { FENCED_PLACEMENT_CHECKERS, REGISTRY_CHECKERS } from "#foundation/checkers/index.ts";
import { CONSENSUS_ACTIONS, RAFT_CHECKERS } from "#foundation/consensus/index.ts";
import { copiesMatchOwner, keepsMetadata } from "#foundation/registry/switching/index.ts";
import { VARIABLE_CHECKERS } from "#mabeam/checkers/index.ts";
import {
  agentName,
  CALL_CHECKERS,
  CLUSTER_ACTIONS,
  checkData,
  clusterBoot,
  clusterCode,
  composePlatform,
  costsOf,
  DEFAULT_NODES,
  describeData,
  FAILOVER_US,
  FOUNDATION_CHECKERS,
  MAX_LEARNING_RATE,
  MEMBERS_MAX,
  nameScores,
  networkOf,
  OUTCOME_CHECKERS,
  PARAMETERS,
  type PlatformParameters,
  type Preset,
  readBaselines,
  readBestModel,
  readSessions,
  readSource,
  replayEqualsLive,
  requestsInOrder,
  resumesFromReplica,
  settingsReachAgents,
  summarizePlatform,
  TUNING_CHECKERS,
  takePlatformSample,
  takeTelemetrySample,
  whyExpected,
} from "#mabeam/platform/index.ts";
import {
  MINORITY_CHECKERS,
  PROTOCOL_CHECKERS,
  SAFEGUARD_CHECKERS,
  whyLieExpected,
} from "#mabeam/protocols/index.ts";
import { VARIABLE_ACTIONS } from "#mabeam/variables/index.ts";
import { manifest } from "../manifest.ts";
import { PLATFORM_MESSAGES } from "../text/messages.ts";

const hasNetworkVariables = (parameters: PlatformParameters): boolean => networkOf(parameters) !== undefined;

const WITHOUT_FEATURES: Scenario = {
  ...summaryIn(manifest, "platform"),
  nodes: DEFAULT_NODES,
  nodesParameter: "nodes",
  link: {
    latencyUs: { kind: "shifted_exponential", shift: 8_000, mean: 5_000 },
    minUs: 8_000,
    lossPpm: 0,
    retransmits: true,
  },
  schedulers: 4,
  handlerCostUs: 15,
  parameters: PARAMETERS,
  campaignParameters: { taskEveryMs: 1_000, agentsPerNode: 1, trialEveryTasks: 2, deadlineMs: 1_000 },
  failoverUs: FAILOVER_US,
  resources: ["digits"],
  checkFiles: checkData,
  code: clusterCode,
  boot: clusterBoot,
  sample: takePlatformSample,
  sampleTelemetry: takeTelemetrySample,
  losses: readLosses,
  affectsTraining: (nodes, variable) => readSource(nodes, variable) === "training",
  scrape: (world) => scrape(world, inBaseUnit),
  summarize(nodes, given) {
    const { parameters, resources } = given;
    const data = describeData(nodes, { parameters, resources });
    const costs = (parameters as PlatformParameters).protocol !== "majority" && {
      coordination: costsOf(readSessions(nodes)),
    };
    return {
      ...nameScores(nodes, summarizePlatform(nodes, given)),
      ...costs,
      ...(data && { data, baselines: readBaselines(nodes) }),
    };
  },
  baselines: readBaselines,
  trainedModel: readBestModel,
  messages: { en: PLATFORM_MESSAGES },
  actions: [...VARIABLE_ACTIONS, ...CONSENSUS_ACTIONS, ...ALERT_ACTIONS, ...CLUSTER_ACTIONS],
  variables: [
    { name: "learning_rate", title: "learning rate", example: 0.03 },
    { name: "momentum", title: "momentum", example: 0.9 },
    { name: "batch_size", title: "training batch size", example: 128 },
    { name: "weight_decay", title: "weight decay", example: 0.000_1 },
    { name: MAX_LEARNING_RATE, title: "learning rate limit", example: 0.1 },
    { name: "optimiser", title: "optimiser", example: "adam", existsWith: hasNetworkVariables },
    { name: "hidden_units", title: "hidden layer width", example: 64, existsWith: hasNetworkVariables },
  ],
  takesSettings: true,
  // A checkpoint holds about 1 MB of models that no other one shares.
  checkpointBudgetBytes: 128 * 1024 * 1024,
  laterProcesses: [
    ...Array.from({ length: MEMBERS_MAX }, (_, index) => agentName(index)),
    "lookup_storm",
    "namespace_cleanup",
    // Before phase 1 of the roadmap, these start after the boot.
    "health_monitor",
    "service_registry",
  ],
  whyExpected: (...given) => whyExpected(...given) ?? whyLieExpected(...given),
  checkers: [
    ...RAFT_CHECKERS,
    ...VARIABLE_CHECKERS,
    ...FENCED_PLACEMENT_CHECKERS,
    resumesFromReplica,
    ...FOUNDATION_CHECKERS,
    ...CALL_CHECKERS,
    ...REGISTRY_CHECKERS,
    ...SUPERVISION_CHECKERS,
    ...NETWORK_CHECKERS,
    ...PROTOCOL_CHECKERS,
    keepsMetadata,
    requestsInOrder,
    ...SAFEGUARD_CHECKERS,
    copiesMatchOwner,
    settingsReachAgents,
    ...OUTCOME_CHECKERS,
    replayEqualsLive,
    ...MINORITY_CHECKERS,
    ...TUNING_CHECKERS,
  ],
};

/** A scenario that runs the platform with some features. `--with` adds further ones. */
export function platformPreset(preset: Preset & Pick<Scenario, "invitation">): Scenario {
  // A preset has a story of its own, which killing the leader would distract from.
  const { invitation = preset.summary ? undefined : inviteToKillLeader } = preset;
  return composePlatform({ ...WITHOUT_FEATURES, ...(invitation && { invitation }) }, preset);
}

export const platform: Scenario = platformPreset({});
