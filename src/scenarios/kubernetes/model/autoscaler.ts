/** The HorizontalPodAutoscaler, on a per-pod metric with a target average value, and with the default `behavior`. */

import { type Context, emit } from "#beam/kernel/index.ts";
import type { Cluster } from "./cluster.ts";
import { APPLIES_RAW_RECOMMENDATION } from "./names.ts";
import { scaledUs } from "./settings.ts";

const SYNC_SECONDS = 15;
const TOLERANCE = 0.1;
const SCALE_UP_PODS = 4;

/** Readiness plays no part: Kubernetes sets unready pods aside only for CPU. Terminating pods are left out. */
export interface Usage {
  /** Of the running pods that have the metric. */
  readonly values: readonly number[];
  /** Running pods without it. */
  readonly missing: number;
  /** Pods whose first container has not started. */
  readonly pending: number;
}

/** Mean ÷ target. Kubernetes computes in whole thousandths. */
function usageRatio(values: readonly number[], target: number): number {
  const sum = values.reduce((total, value) => total + Math.round(value * 1_000), 0);
  return Math.floor(sum / values.length) / Math.round(target * 1_000);
}

/**
 * ceil(pods × mean ÷ target), where pods without a value count in the way that damps the change. While no pod has the metric
 * it recommends the current size, which delays a scale-down; the real autoscaler recommends nothing.
 */
function recommend(current: number, target: number, { values, missing, pending }: Usage): number {
  if (values.length === 0) return current;
  const measured = usageRatio(values, target);
  const isUp = measured > 1;
  const assumed = isUp ? Array<number>(missing + pending).fill(0) : Array<number>(missing).fill(target);
  const ratio = usageRatio([...values, ...assumed], target);
  if (ratio >= 1 - TOLERANCE && ratio <= 1 + TOLERANCE) return current;
  const replicas = Math.ceil(ratio * (values.length + assumed.length));
  if (assumed.length === 0) return replicas;
  // Assumed values may damp a change, but never reverse it.
  return ratio > 1 === isUp ? (isUp ? Math.max : Math.min)(current, replicas) : current;
}

export function usageOf({ pods }: Cluster): Usage {
  const kept = pods.filter(({ deletion }) => deletion === null);
  const running = kept.filter(({ container }) => container !== null);
  const values = running.flatMap(({ status }) => status?.tasksPerSecond ?? []);
  return { values, missing: running.length - values.length, pending: kept.length - running.length };
}

export function autoscale(ctx: Context, cluster: Cluster): Cluster {
  const nowUs = ctx.now();
  if (nowUs < cluster.autoscaleAtUs) return cluster;
  const { settings, replicas: from } = cluster;
  const wanted = recommend(from, settings.targetTasksPerSecond, usageOf(cluster));
  const sinceUs = nowUs - scaledUs(settings.stabilizationSeconds);
  const recommendations = [
    ...cluster.recommendations.filter(({ atUs }) => atUs > sinceUs),
    { atUs: nowUs, replicas: wanted },
  ];
  const highest = Math.max(...recommendations.map(({ replicas }) => replicas));
  const limited =
    wanted > from ? Math.min(wanted, Math.max(2 * from, from + SCALE_UP_PODS)) : Math.min(from, highest);
  const isRaw = wanted < from && ctx.hasDefect(APPLIES_RAW_RECOMMENDATION);
  const replicas = isRaw ? wanted : Math.max(settings.voters, Math.min(settings.maxReplicas, limited));
  if (replicas !== from) emit(ctx, "k8s.scaled", { before: from, replicas });
  return { ...cluster, replicas, recommendations, autoscaleAtUs: nowUs + scaledUs(SYNC_SECONDS) };
}
