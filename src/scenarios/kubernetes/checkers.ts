/** The invariants of the controllers, and of what they are meant to protect: Raft's quorum. */

import type { Node, Pid } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell, type Memory } from "#beam/world/checkers/memory/memory.ts";
import { turnsOf } from "#beam/world/checkers/turns.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { readServer } from "#foundation/consensus/index.ts";
import { type Cluster, type DeletionCause, isAvailable, type Pod, podOf } from "./model/cluster.ts";
import { CONTROL_PLANE, podName } from "./model/names.ts";
import { quorumOf, scaledUs } from "./model/settings.ts";
import { isMemberRunning, readCluster, readLiveCluster } from "./readings.ts";

/** `before` is undefined after a restart of the control plane, whose disk may have lost writes. */
type Rule = (after: Cluster, before: Cluster | undefined) => string | undefined;

interface Description extends Omit<Checker, "create"> {
  /** Whether the cluster has what the invariant is about; until then it is not applicable. */
  readonly appliesTo: (cluster: Cluster) => boolean;
}

function isDeleting({ pods }: Cluster, cause: DeletionCause): boolean {
  return pods.some(({ deletion }) => deletion?.cause === cause);
}

function clusterChecker(
  { appliesTo, ...description }: Description,
  open: (nodes: readonly Node[]) => { readonly rule: Rule; readonly memory?: readonly Memory[] },
): Checker {
  return {
    ...description,
    create(world) {
      const turns = turnsOf(CONTROL_PLANE)(world);
      const last = new Cell<{ readonly pid: Pid | undefined; readonly cluster: Cluster } | undefined>(
        undefined,
      );
      const { rule, memory = [] } = open(world.nodes);
      return watch({
        memory: [turns, last, ...memory],
        subscriptions: [turns.subscription],
        appliesTo: () => last.value !== undefined && appliesTo(last.value.cluster),
        look(node, compared) {
          const cluster = readLiveCluster(world.nodes);
          const pid = node.names.get(CONTROL_PLANE);
          if (cluster === undefined || pid === undefined) return undefined;
          const before = last.value?.pid === pid ? last.value.cluster : undefined;
          last.value = { pid, cluster };
          compared();
          return rule(cluster, before);
        },
      });
    },
  };
}

function newlyDeleted(after: Cluster, before: Cluster | undefined, cause: DeletionCause): readonly Pod[] {
  const wasThere = ({ ordinal }: Pod): boolean =>
    before !== undefined && podOf(before, ordinal)?.deletion === null;
  return after.pods.filter((pod) => pod.deletion?.cause === cause && wasThere(pod));
}

/** Whether the controllers took the pod for Ready in this step. A container's exit is read only after they have acted. */
function wasSeenReady(pod: Pod, before: Cluster | undefined): boolean {
  const earlier = before && podOf(before, pod.ordinal);
  return isAvailable(pod) || (pod.deletion === null && earlier !== undefined && isAvailable(earlier));
}

/** The pods that were available before a step and that it has left alone. A rolling update acts after the evictions. */
function keptAvailable(after: Cluster, before: Cluster): number {
  const isKept = (pod: Pod | undefined): boolean =>
    pod?.deletion === null || pod?.deletion.cause === "update";
  return before.pods.filter((pod) => isAvailable(pod) && isKept(podOf(after, pod.ordinal))).length;
}

const budgetRespected = clusterChecker(
  {
    id: "k8s_budget_respected",
    title: "No eviction leaves fewer Ready pods than the disruption budget requires.",
    source: "Kubernetes: Disruptions",
    appliesTo: (cluster) => cluster.settings.maxUnavailable !== null && isDeleting(cluster, "eviction"),
  },
  () => ({
    rule(after, before) {
      const { maxUnavailable } = after.settings;
      const [evicted] = newlyDeleted(after, before, "eviction").filter(isRunning);
      if (evicted === undefined || before === undefined || maxUnavailable === null) return undefined;
      const [left, required] = [keptAvailable(after, before), after.replicas - maxUnavailable];
      if (left >= required) return undefined;
      return `evicting ${podName(evicted.ordinal)} left ${left} Ready pods; the budget requires ${required}`;
    },
  }),
);

function isRunning({ container }: Pod): boolean {
  return container !== null;
}

const rolloutInOrder = clusterChecker(
  {
    id: "k8s_rollout_in_order",
    title: "A rolling update replaces a pod only when all higher ordinals are updated and Ready.",
    source: "Kubernetes: StatefulSets",
    appliesTo: (cluster) => isDeleting(cluster, "update"),
  },
  () => ({
    rule(after, before) {
      const [deleted] = newlyDeleted(after, before, "update");
      if (deleted === undefined) return undefined;
      const skipped = after.pods
        .filter(({ ordinal }) => ordinal > deleted.ordinal && ordinal < after.replicas)
        .find((pod) => pod.revision !== after.revision || !wasSeenReady(pod, before));
      if (skipped === undefined) return undefined;
      return `${podName(deleted.ordinal)} was deleted before ${podName(skipped.ordinal)} was updated and Ready`;
    },
  }),
);

const scalingStabilized = clusterChecker(
  {
    id: "k8s_scaling_stabilized",
    title: "The autoscaler keeps all voters, and never scales down below a recommendation within its window.",
    source: "Kubernetes: Horizontal Pod Autoscaling",
    appliesTo: ({ recommendations }) => recommendations.length > 0,
  },
  () => ({
    rule({ replicas, settings, recommendations }, before) {
      if (replicas < settings.voters)
        return `${replicas} replicas are fewer than the ${settings.voters} voters`;
      if (before === undefined || replicas >= before.replicas) return undefined;
      const sinceUs = (recommendations.at(-1)?.atUs ?? 0) - scaledUs(settings.stabilizationSeconds);
      const higher = before.recommendations.find((one) => one.atUs > sinceUs && one.replicas > replicas);
      return (
        higher && `scaled down to ${replicas} although ${higher.replicas} were recommended within the window`
      );
    },
  }),
);

const QUORUM_KEPT = "k8s_quorum_kept";

/**
 * Judged by the real Raft processes, not by what the probes say. A crash is not the control plane's doing, so it counts only
 * when a further voter is deleted although the crashed one is known not to be Ready.
 */
const quorumKept = clusterChecker(
  {
    id: QUORUM_KEPT,
    title: "Rollouts and drains never take a majority of the Raft voters away at once.",
    source: "Raft paper §5.6",
    appliesTo: ({ pods, settings }) =>
      pods.some(({ ordinal, deletion }) => ordinal < settings.voters && deletion !== null),
  },
  (nodes) => {
    const disrupted = new Cell<readonly number[]>([]);
    const rule: Rule = (after, before) => {
      const away = before === undefined ? [] : disrupted.value;
      const isAway = ({ index }: Node): boolean =>
        podOf(after, index)?.deletion !== null ||
        (away.includes(index) && !hasRejoined(after, nodes[index] as Node));
      const { voters } = after.settings;
      disrupted.value = nodes
        .slice(0, voters)
        .filter(isAway)
        .map(({ index }) => index);
      const spare = voters - quorumOf(after.settings);
      const replaced = disrupted.value.map(podName).join(", ");
      if (disrupted.value.length > spare)
        return `${replaced} are being replaced at once, of ${voters} voters`;
      const isRunningVoter = ({ ordinal }: Pod): boolean =>
        ordinal < voters && isMemberRunning(nodes[ordinal] as Node);
      const deleted = [...newlyDeleted(after, before, "update"), ...newlyDeleted(after, before, "eviction")];
      if (!deleted.some(isRunningVoter)) return undefined;
      const down = after.pods
        .filter((pod) => pod.ordinal < voters && !wasSeenReady(pod, before) && !isRunningVoter(pod))
        .filter(({ ordinal }) => !disrupted.value.includes(ordinal))
        .map(({ ordinal }) => podName(ordinal));
      if (disrupted.value.length + down.length <= spare) return undefined;
      return `replacing ${replaced} with ${down.join(", ")} down leaves no majority of the ${voters} voters`;
    };
    return { rule, memory: [disrupted] };
  },
);

function hasRejoined(cluster: Cluster, node: Node): boolean {
  const pod = podOf(cluster, node.index);
  if (pod?.probe === "caught_up" && isAvailable(pod)) return true;
  return node.incarnation > (cluster.retired[node.index] ?? 0) && readServer(node) !== undefined;
}

export const CHECKERS: readonly Checker[] = [budgetRespected, rolloutInOrder, scalingStabilized, quorumKept];

function updatesPastUnreadyPod({ pods, settings }: Cluster): boolean {
  const updated = pods.findLast((pod) => pod.ordinal < settings.voters && pod.deletion?.cause === "update");
  return pods.some((pod) => pod.ordinal < (updated?.ordinal ?? 0) && !isAvailable(pod));
}

/**
 * The settings that are known to be unsafe, and pods that are down by design. A rollout past a pod that is already down can
 * lose the quorum with any probe, unless `maxUnavailableStatefulSet` is on.
 */
export function whyExpected(checker: string, nodes: readonly Node[]): string | undefined {
  const cluster = readCluster(nodes);
  if (cluster === undefined) return undefined;
  const { settings, pods } = cluster;
  if (checker === "converges_nodes") {
    const isIdle = ({ index }: Node): boolean =>
      index < settings.maxReplicas && (podOf(cluster, index)?.worker ?? null) === null;
    return nodes.every((node) => node.up || isIdle(node)) ? "no pod is scheduled for it" : undefined;
  }
  if (checker !== QUORUM_KEPT) return undefined;
  if (pods.some(({ probe }) => probe === "port")) return "the readiness probe checks only the port";
  if (pods.some(({ probe }) => probe === "none")) return "there is no readiness probe";
  if (!settings.hasMaxUnavailableGate && updatesPastUnreadyPod(cluster))
    return "without the feature gate MaxUnavailableStatefulSet, a rolling update does not wait for pods of a lower ordinal";
  if (settings.maxUnavailable === null) return "there is no disruption budget";
  const spare = settings.voters - quorumOf(settings);
  return settings.maxUnavailable > spare ? "the disruption budget is larger than a minority" : undefined;
}
