/**
 * Starts, restarts and stops containers, and takes the kubelets' reports. A container is a whole simulated node, so this part
 * of the kubelet's work has to run outside it.
 *
 * Invariant: every step is level-triggered, so a lost message or a restart of the control plane only delays it.
 */

import { type Context, emit } from "#beam/kernel/index.ts";
import { switchNode } from "#beam/world/power.ts";
import { type Cluster, type Pod, type PodStatus, podOf, withPod } from "./cluster.ts";
import { KUBELET, type Probe, podName } from "./names.ts";
import { withMachineBack } from "./outages.ts";
import { NODE_MONITOR_GRACE_SECONDS, PROBE_TIMEOUT_SECONDS, type Settings, scaledUs } from "./settings.ts";

const BACK_OFF_SECONDS = 10;
const BACK_OFF_MAX_SECONDS = 300;
const BACK_OFF_RESET_SECONDS = 600;
/** A started container has reported by then, unless it cannot be reached. */
const START_RETRY_US = 1_000_000;

/** Tag of `[POD_SPEC, incarnation, probe]` to a kubelet. A probe of null tells it to terminate. */
export const POD_SPEC = "pod_spec";

/** The first restart is immediate; then 10 s, doubling up to five minutes. */
export function backOffSeconds(failures: number): number {
  return failures === 0 ? 0 : Math.min(BACK_OFF_MAX_SECONDS, BACK_OFF_SECONDS << Math.min(failures - 1, 8));
}

function tell(ctx: Context, ordinal: number, incarnation: number, probe: Probe | null): void {
  ctx.send({ name: KUBELET, node: ordinal }, [POD_SPEC, incarnation, probe]);
}

export function takeStatus(ctx: Context, cluster: Cluster, status: PodStatus): Cluster {
  const { ordinal, incarnation } = status;
  const pod = podOf(cluster, ordinal);
  const isOwn = pod !== undefined && pod.worker !== null && incarnation > (cluster.retired[ordinal] ?? 0);
  tell(ctx, ordinal, incarnation, isOwn && pod.deletion === null ? pod.probe : null);
  const known = pod?.container?.incarnation ?? 0;
  if (!isOwn || incarnation < known) return cluster;
  const next = { ...pod, startAtUs: null, status: { ...status, heardUs: ctx.now() } };
  if (status.isReady && pod.status?.isReady !== true) emit(ctx, "k8s.pod_ready", { pod: podName(ordinal) });
  if (incarnation === known) return withPod(cluster, next);
  const container = { incarnation, startedUs: ctx.now() };
  const reachable = withMachineBack(ctx, cluster, ordinal);
  if (pod.container === null) return withPod(reachable, { ...next, container });
  const restarts = pod.restarts + 1;
  emit(ctx, "k8s.container_restarted", { pod: podName(ordinal), restarts });
  return withPod(reachable, { ...next, container, restarts, failures: pod.failures + 1 });
}

export function runContainers(ctx: Context, cluster: Cluster): Cluster {
  const connected = ctx.connectedNodes();
  const retired = [...cluster.retired];
  const pods = cluster.pods.flatMap((pod) => {
    const { ordinal, deletion, container } = pod;
    const isConnected = connected.includes(ordinal);
    if (deletion === null) {
      if (isConnected) return expireStatus(ctx, pod, cluster.settings);
      return cluster.stranded?.includes(ordinal) ? { ...pod, status: null } : restart(ctx, pod);
    }
    if (isConnected && container !== null && ctx.now() < deletion.deadlineUs) {
      tell(ctx, ordinal, container.incarnation, null);
      return pod;
    }
    // Also when it seems gone: it may only be unreachable.
    switchNode(ctx, ordinal, "off");
    retired[ordinal] = container?.incarnation ?? retired[ordinal] ?? 0;
    return [];
  });
  return { ...cluster, pods, retired };
}

/** A kubelet reports after each round of probes, so with a long period its silence is normal for longer. */
function expireStatus(ctx: Context, pod: Pod, { probePeriodSeconds }: Settings): Pod {
  const graceSeconds = Math.max(NODE_MONITOR_GRACE_SECONDS, probePeriodSeconds + 3 * PROBE_TIMEOUT_SECONDS);
  const silentUs = ctx.now() - (pod.status?.heardUs ?? ctx.now());
  return silentUs > scaledUs(graceSeconds) ? { ...pod, status: null } : pod;
}

/** Switching on a node that is only unreachable does nothing. */
function restart(ctx: Context, pod: Pod): Pod {
  if (pod.worker === null) return pod;
  const nowUs = ctx.now();
  const ranUs = nowUs - (pod.container?.startedUs ?? nowUs);
  const failures = ranUs >= scaledUs(BACK_OFF_RESET_SECONDS) ? 0 : pod.failures;
  const startAtUs = pod.startAtUs ?? nowUs + scaledUs(backOffSeconds(failures));
  if (nowUs < startAtUs) return { ...pod, status: null, failures, startAtUs };
  switchNode(ctx, pod.ordinal, "on");
  return { ...pod, status: null, failures, startAtUs: nowUs + START_RETRY_US };
}
