/**
 * The control plane: one server, on a node of its own, that stores the cluster's state on disk and runs the controllers. It is
 * not replicated, and it stops and starts the other nodes out of band. Workers are only labels: they have no capacity and
 * cannot fail.
 */

import {
  type Context,
  emit,
  getDoubleWritten,
  isTagged,
  type Module,
  putDoubleWritten,
  type Ref,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { reportDone } from "#beam/world/outcomes.ts";
import { ENDPOINTS, OUTSIDE_CLIENTS, outsideNode } from "#mabeam/platform/index.ts";
import { autoscale } from "./autoscaler.ts";
import {
  type Cluster,
  initialCluster,
  isAvailable,
  type Operation,
  type Pod,
  type PodStatus,
  votersReporting,
} from "./cluster.ts";
import { runContainers, takeStatus } from "./containers.ts";
import { CONTROL_PLANE, COUNTS_TERMINATING, type Command, KUBECTL, PROBE_NAMES, podName } from "./names.ts";
import { readOutages } from "./outages.ts";
import { quorumOf, type Settings, scaledUs } from "./settings.ts";
import { deletePod, rollUpdate, scale, schedule } from "./stateful-set.ts";

/** Tag of a kubelet's `[POD_STATUS, PodStatus]`. */
export const POD_STATUS = "pod_status";
export const STORE_KEY = "cluster";

const TICK_US = 100_000;

export type ControlPlane = { readonly cluster: Cluster; readonly timer: Ref };

const CONTROLLERS = [
  readOutages,
  autoscale,
  scale,
  schedule,
  drain,
  rollUpdate,
  runContainers,
  publishEndpoints,
  watchVoters,
  endOperations,
];

/** The Service's endpoints: a pod leaves them as soon as it is deleted. */
function publishEndpoints(ctx: Context, cluster: Cluster): Cluster {
  const ready = cluster.pods.filter(isAvailable).map(({ ordinal }) => ordinal);
  for (const { balancer } of OUTSIDE_CLIENTS.valuesIn(ctx))
    ctx.send({ name: balancer, node: outsideNode(ctx) ?? ctx.node }, [ENDPOINTS, ready]);
  return cluster;
}

function watchVoters(ctx: Context, cluster: Cluster): Cluster {
  const voters = votersReporting(cluster);
  const hearsMajority = voters >= quorumOf(cluster.settings);
  if (cluster.hearsMajority === null) return hearsMajority ? { ...cluster, hearsMajority } : cluster;
  if (hearsMajority === cluster.hearsMajority) return cluster;
  emit(ctx, hearsMajority ? "k8s.quorum_restored" : "k8s.quorum_lost", { voters });
  return { ...cluster, hearsMajority };
}

function obey(ctx: Context, cluster: Cluster, command: Command): Cluster {
  const { settings } = cluster;
  if (command.verb === "budget")
    return { ...cluster, settings: { ...settings, maxUnavailable: command.maxUnavailable } };
  if (command.verb === "roll_out") {
    const revision = cluster.revision + 1;
    const readinessProbe = command.probe ?? settings.readinessProbe;
    const next = {
      ...cluster,
      revision,
      rolloutSinceUs: ctx.now(),
      settings: { ...settings, readinessProbe },
    };
    return beginOperation(ctx, next, "rollout");
  }
  const { first, last } = command;
  const workers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const cordoned = cluster.cordoned.filter((worker) => !workers.includes(worker));
  const drains = cluster.drains.filter(({ worker }) => !workers.includes(worker));
  if (command.verb === "uncordon") return { ...cluster, cordoned, drains };
  const begun = workers.map((worker) => ({ worker, retryAtUs: 0 }));
  const next = { ...cluster, cordoned: [...cordoned, ...workers], drains: [...drains, ...begun] };
  return beginOperation(ctx, next, "drain");
}

function stored(ctx: Context, cluster: Cluster): Cluster {
  putDoubleWritten(ctx, STORE_KEY, cluster);
  return cluster;
}

function handle(ctx: Context, message: Term, state: ControlPlane): ControlPlane {
  const { cluster, timer } = state;
  if (isTagged(message, POD_STATUS))
    return { timer, cluster: takeStatus(ctx, cluster, message[1] as PodStatus) };
  if (isTagged(message, KUBECTL)) {
    const changed = stored(ctx, obey(ctx, cluster, message[1] as Command));
    reportDone(ctx, Number(message[2]));
    return { timer, cluster: changed };
  }
  if (!isTagged(message, "timeout") || message[1] !== timer) return state;
  const reconciled = CONTROLLERS.reduce((now, controller) => controller(ctx, now), cluster);
  return {
    cluster: stored(ctx, reconciled),
    timer: ctx.startTimer(TICK_US, ctx.self, "tick"),
  };
}

const RETRY_SECONDS = 5;

/** `kubectl drain` and the Eviction API, with the default `unhealthyPodEvictionPolicy: IfHealthyBudget`. */
function drain(ctx: Context, cluster: Cluster): Cluster {
  let next: Cluster = { ...cluster, drains: [] };
  for (const { worker, retryAtUs } of cluster.drains) {
    const pods = next.pods.filter((pod) => pod.worker === worker);
    if (pods.length === 0) {
      emit(ctx, "k8s.drained", { worker });
      continue;
    }
    const isDue = ctx.now() >= retryAtUs;
    for (const pod of pods) if (isDue && pod.deletion === null) next = evict(ctx, next, pod);
    const waiting = { worker, retryAtUs: isDue ? ctx.now() + scaledUs(RETRY_SECONDS) : retryAtUs };
    next = { ...next, drains: [...next.drains, waiting] };
  }
  return next;
}

function evict(ctx: Context, cluster: Cluster, pod: Pod): Cluster {
  const { allowed, refused } = cluster.evictions;
  if (mayEvict(ctx, cluster, pod))
    return deletePod(ctx, { ...cluster, evictions: { allowed: allowed + 1, refused } }, pod, "eviction");
  emit(ctx, "k8s.eviction_refused", { pod: podName(pod.ordinal) });
  return { ...cluster, evictions: { allowed, refused: refused + 1 } };
}

function mayEvict(ctx: Context, { settings, replicas, pods }: Cluster, pod: Pod): boolean {
  if (settings.maxUnavailable === null || pod.container === null) return true;
  const isHealthy = ctx.hasDefect(COUNTS_TERMINATING) ? (one: Pod) => one.status?.isReady : isAvailable;
  const healthyAfter = pods.filter((one) => one !== pod && isHealthy(one)).length;
  return healthyAfter >= replicas - settings.maxUnavailable;
}

// Keeps the latest rollouts and drains, and notes when they are over.

const OPERATIONS_KEPT = 8;

function beginOperation(ctx: Context, cluster: Cluster, kind: Operation["kind"]): Cluster {
  const { readinessProbe, maxUnavailable } = cluster.settings;
  const budget = maxUnavailable === null ? "no budget" : `a budget of ${maxUnavailable}`;
  const safeguard = kind === "rollout" ? PROBE_NAMES[readinessProbe] : budget;
  const begun = { kind, safeguard, startedUs: ctx.now(), isOver: false };
  return { ...cluster, operations: [...cluster.operations, begun].slice(-OPERATIONS_KEPT) };
}

function endOperations(_ctx: Context, cluster: Cluster): Cluster {
  const { rolloutSinceUs, drains, settings, operations } = cluster;
  const isOver =
    rolloutSinceUs === null && drains.length === 0 && votersReporting(cluster) === settings.voters;
  return isOver ? { ...cluster, operations: operations.map((one) => ({ ...one, isOver })) } : cluster;
}

export const controlPlaneModule: Module = defineServer<ControlPlane>(CONTROL_PLANE, {
  init(ctx, settings: Settings) {
    const cluster = (getDoubleWritten(ctx, STORE_KEY) as Cluster | undefined) ?? initialCluster(settings);
    return started({ cluster, timer: ctx.startTimer(TICK_US, ctx.self, "tick") });
  },
  handleInfo: (ctx, message, state) => noreply(handle(ctx, message, state)),
});
