/** What the control plane stores: the desired state, and what it has observed. Pod `mabeam-K` is the simulated node of index K. */

import type { Probe } from "./names.ts";
import type { Settings } from "./settings.ts";

export type DeletionCause = "update" | "eviction" | "scale_down";

export type Pod = {
  readonly ordinal: number;
  readonly revision: number;
  readonly probe: Probe;
  /** Null while it is Pending. */
  readonly worker: number | null;
  /** The running or last container, named by its node's incarnation; null before the first. */
  readonly container: { readonly incarnation: number; readonly startedUs: number } | null;
  readonly restarts: number;
  /** Restarts since the back-off was last reset. */
  readonly failures: number;
  /** When its container is started next; null while one runs. */
  readonly startAtUs: number | null;
  /** The kubelet's last report; null when there is none that is current. */
  readonly status: (PodStatus & { readonly heardUs: number }) | null;
  readonly deletion: { readonly cause: DeletionCause; readonly deadlineUs: number } | null;
};

export type PodStatus = {
  readonly ordinal: number;
  readonly incarnation: number;
  readonly isReady: boolean;
  /** Whether its Raft member answers. */
  readonly isMember: boolean;
  /** Null until the container has run for a whole metrics window. */
  readonly tasksPerSecond: number | null;
};

export type Recommendation = { readonly atUs: number; readonly replicas: number };

/** A rollout or a drain. It lasts until none is under way and all voters are back. */
export type Operation = {
  readonly kind: "rollout" | "drain";
  /** The readiness probe or the budget that it ran with, in words. */
  readonly safeguard: string;
  readonly startedUs: number;
  readonly isOver: boolean;
};

export type Cluster = {
  /** The probe and the budget follow the user's commands. */
  readonly settings: Settings;
  readonly replicas: number;
  readonly revision: number;
  /** Null when no rollout is under way. */
  readonly rolloutSinceUs: number | null;
  /** Ascending by ordinal. */
  readonly pods: readonly Pod[];
  /** By ordinal: the last container of a deleted pod. */
  readonly retired: readonly number[];
  readonly cordoned: readonly number[];
  /** Ordinals whose volumes are in a zone that is down, so that their pods cannot start. */
  readonly stranded?: readonly number[];
  readonly drains: readonly { readonly worker: number; readonly retryAtUs: number }[];
  readonly evictions: { readonly allowed: number; readonly refused: number };
  /** Those within the stabilization window, oldest first. */
  readonly recommendations: readonly Recommendation[];
  readonly autoscaleAtUs: number;
  /** Whether a majority of the voters reports; null until the first one has. Raft's quorum does not depend on it. */
  readonly hearsMajority: boolean | null;
  /** The latest few, oldest first. */
  readonly operations: readonly Operation[];
};

export function newPod(ordinal: number, revision: number, probe: Probe): Pod {
  const idle = { container: null, startAtUs: null, status: null, deletion: null };
  return { ordinal, revision, probe, worker: null, restarts: 0, failures: 0, ...idle };
}

export function initialCluster(settings: Settings): Cluster {
  const { maxReplicas: replicas, readinessProbe } = settings;
  const ordinals = Array.from({ length: replicas }, (_, ordinal) => ordinal);
  return {
    settings,
    replicas,
    revision: 1,
    rolloutSinceUs: null,
    pods: ordinals.map((ordinal) => ({ ...newPod(ordinal, 1, readinessProbe), worker: ordinal + 1 })),
    retired: ordinals.map(() => 0),
    cordoned: [],
    drains: [],
    evictions: { allowed: 0, refused: 0 },
    recommendations: [{ atUs: 0, replicas }],
    autoscaleAtUs: 0,
    hearsMajority: null,
    operations: [],
  };
}

export function podOf({ pods }: Cluster, ordinal: number): Pod | undefined {
  return pods.find((pod) => pod.ordinal === ordinal);
}

export function withPod(cluster: Cluster, pod: Pod): Cluster {
  const others = cluster.pods.filter(({ ordinal }) => ordinal !== pod.ordinal);
  return { ...cluster, pods: [...others, pod].sort((a, b) => a.ordinal - b.ordinal) };
}

/** Ready and not being deleted: what budgets and rollouts count. */
export function isAvailable({ status, deletion }: Pod): boolean {
  return status?.isReady === true && deletion === null;
}

export function votersReporting({ pods, settings }: Cluster): number {
  return pods.filter(({ ordinal, status }) => ordinal < settings.voters && status?.isMember === true).length;
}
