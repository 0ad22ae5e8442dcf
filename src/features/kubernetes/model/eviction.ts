/** `kubectl drain` and the Eviction API, with the default `unhealthyPodEvictionPolicy: IfHealthyBudget`. */

import { type Context, emit } from "../../../engine/kernel/index.ts";
import { type Cluster, isAvailable, type Pod } from "./cluster.ts";
import { COUNTS_TERMINATING, podName } from "./names.ts";
import { scaledUs } from "./settings.ts";
import { deletePod } from "./stateful-set.ts";

const RETRY_SECONDS = 5;

export function drain(ctx: Context, cluster: Cluster): Cluster {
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
