/** kubernetes: each node of the platform is a pod, and one further node is the control plane. */

import { summaryIn } from "../../../analysis/catalog.ts";
import { cast } from "../../../engine/otp/index.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import type { AgentRole } from "../../../platform/cluster/index.ts";
import { extendPlatform } from "../../platform/index.ts";
import { ACTIONS } from "../actions.ts";
import { CHECKERS, whyExpected } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { containerModule, serverSupervisor } from "../model/container.ts";
import { controlPlaneModule } from "../model/control-plane.ts";
import { kubeletModule, TASK_DONE } from "../model/kubelet.ts";
import { CONTROL_PLANE, KUBELET, PODS_MAX } from "../model/names.ts";
import { PARAMETERS, scaledUs, settingsOf } from "../model/settings.ts";
import { measureQuorum, readQuorumTime } from "../quorum.ts";
import { readCluster, sampleOf, summarizeCluster } from "../readings.ts";
import { en } from "../text/en.ts";
import { outcome } from "../text/outcome.ts";

const DEFAULT_PODS = 7;
/** From the deletion of a pod or a failed liveness probe until its next container runs, without a back-off. */
const REPLACEMENT_US = 1_500_000;

const MAINTENANCE = "at 1.5 s: update the pods\nat 5 s: drain workers 1 to 2 for 2.5 s";

const countsTasks: AgentRole = {
  afterTask(ctx, agent) {
    cast(ctx, KUBELET, TASK_DONE);
    return agent;
  },
};

const base = extendPlatform({
  summary: summaryIn(manifest, "kubernetes"),
  parameters: PARAMETERS,
  defaults: { nodes: DEFAULT_PODS, agentsPerNode: 1 },
  campaignParameters: { nodes: 3, startupSeconds: 2, livenessDelaySeconds: 5, maintenance: true },
  cluster: () => ({
    modules: [containerModule, serverSupervisor, kubeletModule, controlPlaneModule],
    role: countsTasks,
  }),
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
});

const kubernetes: Scenario = {
  ...base,
  nodes: DEFAULT_PODS + 1,
  messages: { ...base.messages, outcome },
  parameters: base.parameters.map((spec) =>
    spec.name === "nodes" ? { ...spec, title: "Pods at the start and at most", min: 3, max: PODS_MAX } : spec,
  ),
  withParameters: ({ nodes = DEFAULT_PODS, maintenance }) => ({
    nodes: Number(nodes) + 1,
    script: maintenance === true ? scriptOf(MAINTENANCE, ACTIONS) : [],
  }),
  boot(node, parameters) {
    const settings = settingsOf(parameters);
    if (node === settings.maxReplicas)
      return ["root", "start", [serverSupervisor.name, [CONTROL_PLANE, settings]]];
    const [, , platformRoot] = base.boot(node, parameters);
    return [containerModule.name, "start", [settings, platformRoot]];
  },
  startUpUs: (parameters) => REPLACEMENT_US + scaledUs(settingsOf(parameters).startupSeconds),
  whyExpected: (checker, nodes) => whyExpected(checker, nodes) ?? base.whyExpected?.(checker, nodes),
  // The control plane's node is no part of the platform's health.
  sample(nodes) {
    const cluster = readCluster(nodes);
    const platform = base.sample?.(nodes.slice(0, -1)) as object;
    return { ...platform, extension: cluster && sampleOf(nodes, cluster) };
  },
  measure: measureQuorum,
  summarize: (nodes, given) => ({
    kubernetes: summarizeCluster(nodes, readQuorumTime(nodes, given)),
    ...(base.summarize?.(nodes.slice(0, -1), given) as object),
  }),
};

export const SCENARIOS: readonly Scenario[] = [kubernetes];
