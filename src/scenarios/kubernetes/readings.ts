/** The cluster as observers see it: for the page, the samples and `--summary`. Reading never changes a run. */

import { isDamaged, type Node } from "#beam/kernel/index.ts";
import { readServer } from "#foundation/consensus/index.ts";
import { extraNodeOf, readServerState } from "#mabeam/platform/index.ts";
import { usageOf } from "./model/autoscaler.ts";
import { type Cluster, isAvailable, type Operation, type Pod } from "./model/cluster.ts";
import { type ControlPlane, STORE_KEY } from "./model/control-plane.ts";
import { CONTROL_PLANE, KUBERNETES, type Probe, podName } from "./model/names.ts";

/** Undefined while the control plane is not running. */
export function readLiveCluster(nodes: readonly Node[]): Cluster | undefined {
  return readServerState<ControlPlane>(extraNodeOf(nodes, KUBERNETES), CONTROL_PLANE)?.cluster;
}

/** While the control plane is down, what it stored last. */
export function readCluster(nodes: readonly Node[]): Cluster | undefined {
  const stored = extraNodeOf(nodes, KUBERNETES)?.disk.get(STORE_KEY);
  return readLiveCluster(nodes) ?? (isDamaged(stored) ? undefined : (stored as Cluster | undefined));
}

/** Whether the node's Raft member exists and takes messages. */
export function isMemberRunning(node: Node): boolean {
  return !node.paused && readServer(node)?.process.suspensions === 0;
}

export type OperationReading = Operation & {
  readonly quorumLostUs: number;
  /** Of the outside clients, while it lasted. Absent if the run has none. */
  readonly failedRequests?: number;
};

export interface QuorumReading {
  /** `unknown` until the members have first formed one. */
  readonly state: "unknown" | "held" | "lost";
  readonly lostUs: number;
  readonly operations: readonly OperationReading[];
}

export interface PodReading {
  readonly pod: string;
  readonly node: string;
  readonly worker: number | null;
  /** As `kubectl get pods` would print it. */
  readonly status: string;
  readonly isReady: boolean;
  readonly probe: Probe;
  readonly revision: number;
  readonly restarts: number;
  /** Null without a Raft member. */
  readonly raftRole: string | null;
  readonly commitIndex: number | null;
  readonly tasksPerSecond: number | null;
}

function statusOf(
  { worker, deletion, container, status, failures }: Pod,
  node: Node,
  isStranded: boolean,
): string {
  if (deletion !== null) return "Terminating";
  if (worker === null) return "Pending";
  if (isStranded) return container === null ? "Pending" : "Unknown";
  if (container === null) return "ContainerCreating";
  if (!node.up) return failures > 0 ? "CrashLoopBackOff" : "Error";
  return status === null ? "Unknown" : "Running";
}

export function readPods(
  nodes: readonly Node[],
  { pods, settings, stranded = [] }: Cluster,
): readonly PodReading[] {
  return pods.map((pod) => {
    const { ordinal, worker, probe, revision, restarts, status } = pod;
    const node = nodes[ordinal] as Node;
    const server = readServer(node);
    return {
      ...{ pod: podName(ordinal), node: node.name, worker, probe, revision, restarts },
      status: statusOf(pod, node, stranded.includes(ordinal)),
      isReady: isAvailable(pod),
      raftRole: server === undefined ? null : ordinal < settings.voters ? server.role : "learner",
      commitIndex: server?.commitIndex ?? null,
      tasksPerSecond: status?.tasksPerSecond ?? null,
    };
  });
}

export interface ClusterSample {
  readonly replicas: number;
  readonly ready: number;
  readonly votersUp: number;
  /** The autoscaler's metric; null while no pod has it. */
  readonly tasksPerSecond: number | null;
}

export function sampleOf(nodes: readonly Node[], cluster: Cluster): ClusterSample {
  const { values } = usageOf(cluster);
  return {
    replicas: cluster.replicas,
    ready: cluster.pods.filter(isAvailable).length,
    votersUp: nodes.slice(0, cluster.settings.voters).filter(isMemberRunning).length,
    tasksPerSecond: values.length === 0 ? null : values.reduce((sum, value) => sum + value) / values.length,
  };
}

export function summarizeCluster(nodes: readonly Node[], quorum: QuorumReading): object | null {
  const cluster = readCluster(nodes);
  if (cluster === undefined) return null;
  const { revision, rolloutSinceUs, evictions, cordoned, drains } = cluster;
  const [quorumLostUs, operations] = [quorum.lostUs, quorum.operations];
  return {
    ...sampleOf(nodes, cluster),
    ...{ revision, isRollingOut: rolloutSinceUs !== null, quorumLostUs, evictions, cordoned, operations },
    draining: drains.map(({ worker }) => worker),
    pods: readPods(nodes, cluster),
  };
}
