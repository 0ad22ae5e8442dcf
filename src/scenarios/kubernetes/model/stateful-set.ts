/** The StatefulSet controller with `podManagementPolicy: Parallel` and a rolling update, and the scheduler. */

import { type Context, emit } from "#beam/kernel/index.ts";
import {
  type Cluster,
  type DeletionCause,
  isAvailable,
  newPod,
  type Pod,
  podOf,
  withPod,
} from "./cluster.ts";
import { OUTDATED_IS_SURPLUS, podName, ROLLOUT_DOES_NOT_WAIT } from "./names.ts";
import { scaledUs, TERMINATION_GRACE_SECONDS } from "./settings.ts";

export function deletePod(ctx: Context, cluster: Cluster, pod: Pod, cause: DeletionCause): Cluster {
  emit(ctx, "k8s.pod_deleted", { pod: podName(pod.ordinal), cause });
  const deadlineUs = ctx.now() + scaledUs(TERMINATION_GRACE_SECONDS);
  return withPod(cluster, { ...pod, deletion: { cause, deadlineUs } });
}

/** A replacement is created only when its predecessor is gone, so no ordinal ever has two pods. */
export function scale(ctx: Context, cluster: Cluster): Cluster {
  let next = cluster;
  for (let ordinal = 0; ordinal < cluster.replicas; ordinal++) {
    if (podOf(next, ordinal) === undefined)
      next = withPod(next, newPod(ordinal, cluster.revision, cluster.settings.readinessProbe));
  }
  const isSurplus = ({ ordinal, revision }: Pod): boolean =>
    ordinal >= cluster.replicas || (revision !== cluster.revision && ctx.hasDefect(OUTDATED_IS_SURPLUS));
  const surplus = cluster.pods.filter((pod) => isSurplus(pod) && pod.deletion === null);
  return surplus.reduceRight((now, pod) => deletePod(ctx, now, pod, "scale_down"), next);
}

/**
 * Replaces the outdated pod of the highest ordinal once all pods above it are Ready, whatever the state of those below.
 * With the feature gate MaxUnavailableStatefulSet and its default of 1, any pod that is not Ready holds the update up.
 */
export function rollUpdate(ctx: Context, cluster: Cluster): Cluster {
  const { revision, rolloutSinceUs } = cluster;
  if (rolloutSinceUs === null) return cluster;
  const pods = cluster.pods.filter(({ ordinal }) => ordinal < cluster.replicas);
  const isHasty = ctx.hasDefect(ROLLOUT_DOES_NOT_WAIT);
  const outdated = pods.findLast((pod) => pod.revision !== revision && pod.deletion === null);
  const isGated = cluster.settings.hasMaxUnavailableGate;
  const awaited = pods.filter(({ ordinal }) => isGated || ordinal > (outdated?.ordinal ?? -1));
  if (!awaited.every((pod) => (isHasty ? pod.deletion === null : isAvailable(pod)))) return cluster;
  if (outdated !== undefined) return deletePod(ctx, cluster, outdated, "update");
  emit(ctx, "k8s.rollout_finished", { revision, durationUs: ctx.now() - rolloutSinceUs });
  return { ...cluster, rolloutSinceUs: null };
}

/** Preferred anti-affinity: the schedulable worker with the fewest pods. */
export function schedule(_ctx: Context, cluster: Cluster): Cluster {
  const workers = Array.from({ length: cluster.settings.maxReplicas }, (_, index) => index + 1);
  const open = workers.filter((worker) => !cluster.cordoned.includes(worker));
  if (open.length === 0) return cluster;
  let next = cluster;
  for (const pod of cluster.pods.filter(({ worker }) => worker === null)) {
    const podsOn = (worker: number): number => next.pods.filter((one) => one.worker === worker).length;
    const worker = open.reduce((best, one) => (podsOn(one) < podsOn(best) ? one : best));
    next = withPod(next, { ...pod, worker });
  }
  return next;
}
