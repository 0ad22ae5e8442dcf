/**
 * learning-cluster: five nodes, ten supervised agents that train small networks on real digits, try other learning
 * rates, vote on them with their own measurements, and switch together.
 */

import { summaryIn } from "../../../../analysis/catalog.ts";
import { inviteToKillLeader } from "../../../../analysis/run/invitations.ts";
import { NETWORK_CHECKERS } from "../../../../engine/world/checkers/network/index.ts";
import { SUPERVISION_CHECKERS } from "../../../../engine/world/checkers/supervision/index.ts";
import type { Scenario } from "../../../../engine/world/scenario.ts";
import { REGISTRY_CHECKERS } from "../../../../platform/foundation/checkers/index.ts";
import { CONSENSUS_ACTIONS, RAFT_CHECKERS } from "../../../../platform/foundation/consensus/index.ts";
import { VARIABLE_CHECKERS } from "../../../../platform/mabeam/checkers/index.ts";
import { VARIABLE_ACTIONS } from "../../../../platform/mabeam/variables/index.ts";
import { manifest } from "../manifest.ts";
import {
  CLUSTER_LINK,
  CLUSTER_NODES,
  CLUSTER_PARAMETERS,
  type ClusterParameters,
  clusterBoot,
  clusterCode,
} from "./cluster.ts";

export const learningCluster: Scenario<ClusterParameters> = {
  ...summaryIn(manifest, "learning-cluster"),
  nodes: CLUSTER_NODES,
  link: CLUSTER_LINK,
  schedulers: 2,
  handlerCostUs: 15,
  parameters: CLUSTER_PARAMETERS,
  campaignParameters: { taskEveryMs: 2_000, agentsPerNode: 1, trialEveryTasks: 1, deadlineMs: 1_000 },
  resources: ["digits"],
  code: clusterCode,
  boot: (node, parameters) => clusterBoot(node, parameters),
  invitation: inviteToKillLeader,
  variables: [{ name: "learning_rate", example: 0.01 }],
  actions: [...VARIABLE_ACTIONS, ...CONSENSUS_ACTIONS],
  checkers: [
    ...RAFT_CHECKERS,
    ...VARIABLE_CHECKERS,
    ...REGISTRY_CHECKERS,
    ...SUPERVISION_CHECKERS,
    ...NETWORK_CHECKERS,
  ],
};
