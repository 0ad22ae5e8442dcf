/** kubernetes: each node of the platform is a pod, and one further node is the control plane. */

import type { Node } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { type AgentRole, ORCHESTRATOR, type PlatformFeature } from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS, whyExpected } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { containerModule, serverSupervisor } from "./model/container.ts";
import { controlPlaneModule } from "./model/control-plane.ts";
import { kubeletModule, TASK_DONE } from "./model/kubelet.ts";
import { CONTROL_PLANE, KUBELET, PODS_MAX } from "./model/names.ts";
import { recordOutage } from "./model/outages.ts";
import { type KubernetesParameters, PARAMETERS, scaledUs, settingsOf } from "./model/settings.ts";
import { measureQuorum, readQuorumTime } from "./quorum.ts";
import { readCluster, sampleOf, summarizeCluster } from "./readings.ts";
import { en } from "./text/en.ts";
import { outcome } from "./text/outcome.ts";

/** From the deletion of a pod or a failed liveness probe until its next container runs, without a back-off. */
const REPLACEMENT_US = 1_500_000;

const MAINTENANCE = "at 1.5 s: update the pods\nat 5 s: drain workers 1 to 2 for 2.5 s";

const countsTasks: AgentRole = {
  afterTask(ctx, agent) {
    cast(ctx, KUBELET, TASK_DONE);
    return agent;
  },
};

export const FEATURE: PlatformFeature<KubernetesParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  narrow: { nodes: { title: "Pods at the start and at most", min: 3, max: PODS_MAX } },
  campaignParameters: { startupSeconds: 2, livenessDelaySeconds: 5, maintenance: true },
  hooks: ({ extraNode }) => [
    ORCHESTRATOR.add({
      node: extraNode,
      onOutage: (nodes, outage) => recordOutage(nodes[extraNode] as Node, outage.nodes, outage.isOver),
    }),
  ],
  cluster: () => ({
    modules: [containerModule, serverSupervisor, kubeletModule, controlPlaneModule],
    role: countsTasks,
  }),
  hostsOutsideClients: true,
  extraNodeTitle: "control plane",
  nodeTitle: () => "pod",
  extraNode: ({ parameters }) => [
    "root",
    "start",
    [serverSupervisor.name, [CONTROL_PLANE, settingsOf(parameters)]],
  ],
  boot: ([, , rootSupervisor], { parameters }) => [
    containerModule.name,
    "start",
    [settingsOf(parameters), rootSupervisor],
  ],
  script: ({ parameters }) => (parameters.maintenance === true ? scriptOf(MAINTENANCE, ACTIONS) : []),
  startUpUs: (parameters) => REPLACEMENT_US + scaledUs(settingsOf(parameters).startupSeconds),
  checkers: CHECKERS,
  whyExpected,
  actions: ACTIONS,
  messages: en,
  outcome,
  sample(nodes) {
    const cluster = readCluster(nodes);
    return cluster && sampleOf(nodes, cluster);
  },
  measure: measureQuorum,
  keyResults: ["replicas", "ready", "votersUp", "quorumLostUs", "evictions", "operations"],
  summarize: (nodes, given) => ({ kubernetes: summarizeCluster(nodes, readQuorumTime(nodes, given)) }),
};
