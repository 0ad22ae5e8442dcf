/** platform: the Foundation services, Raft, distributed supervision and the learning agents, running as one system. */

import { summaryIn } from "../../../analysis/catalog.ts";
import { inBaseUnit } from "../../../analysis/exports/prometheus-names.ts";
import { scrape } from "../../../analysis/exports/scrape.ts";
import { NETWORK_CHECKERS } from "../../../engine/world/checkers/network/index.ts";
import { SUPERVISION_CHECKERS } from "../../../engine/world/checkers/supervision/index.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import { ALERT_ACTIONS } from "../../../platform/foundation/alerts/index.ts";
import { FENCED_PLACEMENT_CHECKERS, REGISTRY_CHECKERS } from "../../../platform/foundation/checkers/index.ts";
import { CONSENSUS_ACTIONS, RAFT_CHECKERS } from "../../../platform/foundation/consensus/index.ts";
import { keepsMetadata } from "../../../platform/foundation/managed-registry/index.ts";
import { VARIABLE_CHECKERS } from "../../../platform/mabeam/checkers/index.ts";
import { PROTOCOL_CHECKERS } from "../../../platform/mabeam/protocols/index.ts";
import { VARIABLE_ACTIONS } from "../../../platform/mabeam/variables/index.ts";
import { ACTIONS } from "../actions.ts";
import { CALL_CHECKERS } from "../calls/invariants.ts";
import { FOUNDATION_CHECKERS } from "../foundation/index.ts";
import { manifest } from "../manifest.ts";
import { resumesFromReplica } from "../model/checkers.ts";
import { MAX_LEARNING_RATE } from "../model/hyperparameters.ts";
import { requestsInOrder } from "../model/request-checker.ts";
import { agentName, MEMBERS_MAX } from "../model/roster.ts";
import { costsOf, readSessions } from "../protocols/read-sessions.ts";
import { takePlatformSample } from "../readings/sample.ts";
import { summarizePlatform } from "../readings/summary.ts";
import { readBestModel } from "../readings/trained-model.ts";
import { whyExpected } from "../stages/read-stage.ts";
import { clusterBoot, clusterCode, FAILOVER_US } from "./cluster.ts";
import { DEFAULT_NODES, PARAMETERS } from "./parameters.ts";
import { checkData, describeData } from "./task.ts";

export const platform: Scenario = {
  ...summaryIn(manifest, "platform"),
  nodes: DEFAULT_NODES,
  nodesParameter: "nodes",
  link: { latencyUs: { kind: "shifted_exponential", shift: 8_000, mean: 5_000 }, minUs: 8_000, lossPpm: 0 },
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
  scrape: (world) => scrape(world, inBaseUnit),
  summarize(nodes, { parameters, resources }) {
    const data = describeData(parameters, resources);
    const costs = parameters["protocol"] !== "majority" && { coordination: costsOf(readSessions(nodes)) };
    return { ...summarizePlatform(nodes), ...costs, ...(data && { data }) };
  },
  trainedModel: readBestModel,
  invitation: "kill_leader",
  actions: [...VARIABLE_ACTIONS, ...CONSENSUS_ACTIONS, ...ALERT_ACTIONS, ...ACTIONS],
  variables: [
    { name: "learning_rate", example: 0.03 },
    { name: "momentum", example: 0.9 },
    { name: "batch_size", example: 128 },
    { name: "weight_decay", example: 0.000_1 },
    { name: MAX_LEARNING_RATE, example: 0.1 },
  ],
  // A checkpoint holds about 2 MB of models that no other one shares.
  checkpointBudgetBytes: 256 * 1024 * 1024,
  laterProcesses: [
    ...Array.from({ length: MEMBERS_MAX }, (_, index) => agentName(index)),
    "lookup_storm",
    "namespace_cleanup",
  ],
  whyExpected,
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
  ],
};
