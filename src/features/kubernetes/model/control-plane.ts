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
} from "../../../engine/kernel/index.ts";
import { defineServer, noreply, started } from "../../../engine/otp/index.ts";
import { reportDone } from "../../../engine/world/outcomes.ts";
import { ENDPOINTS, OUTSIDE_CLIENTS, outsideNode } from "../../../platform/cluster/index.ts";
import { autoscale } from "./autoscaler.ts";
import { type Cluster, initialCluster, isAvailable, type PodStatus, votersReporting } from "./cluster.ts";
import { runContainers, takeStatus } from "./containers.ts";
import { drain } from "./eviction.ts";
import { CONTROL_PLANE, type Command, KUBECTL } from "./names.ts";
import { beginOperation, endOperations } from "./operations.ts";
import { readOutages } from "./outages.ts";
import { quorumOf, type Settings } from "./settings.ts";
import { rollUpdate, scale, schedule } from "./stateful-set.ts";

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

export const controlPlaneModule: Module = defineServer<ControlPlane>(CONTROL_PLANE, {
  init(ctx, settings: Settings) {
    const cluster = (getDoubleWritten(ctx, STORE_KEY) as Cluster | undefined) ?? initialCluster(settings);
    return started({ cluster, timer: ctx.startTimer(TICK_US, ctx.self, "tick") });
  },
  handleInfo: (ctx, message, state) => noreply(handle(ctx, message, state)),
});
