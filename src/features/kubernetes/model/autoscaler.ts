/** The HorizontalPodAutoscaler, on a per-pod metric with a target average value, and with the default `behavior`. */

import type { Context } from "../../../engine/kernel/index.ts";
import { type Cluster, isAvailable } from "./cluster.ts";
import { APPLIES_RAW_RECOMMENDATION } from "./names.ts";
import { scaledUs } from "./settings.ts";

const SYNC_SECONDS = 15;
const TOLERANCE = 0.1;
const SCALE_UP_PODS = 4;

export interface Usage {
  /** Of the Ready pods that have the metric. */
  readonly values: readonly number[];
  readonly missing: number;
  readonly notReady: number;
}

/** ceil(pods × mean ÷ target), where pods without a usable value count in the way that damps the change. */
export function recommend(current: number, target: number, { values, missing, notReady }: Usage): number {
  if (values.length === 0) return current;
  const sum = values.reduce((total, value) => total + value, 0);
  const isUp = sum > target * values.length;
  const pods = values.length + missing + (isUp ? notReady : 0);
  const needed = sum / target + (isUp ? 0 : missing);
  const ratio = needed / pods;
  if (ratio >= 1 - TOLERANCE && ratio <= 1 + TOLERANCE) return current;
  if (ratio > 1 !== isUp) return current;
  return (isUp ? Math.max : Math.min)(current, Math.ceil(needed));
}

export function usageOf({ pods }: Cluster): Usage {
  const ready = pods.filter(isAvailable);
  const values = ready.flatMap(({ status }) => status?.tasksPerSecond ?? []);
  const notReady = pods.filter(({ deletion }) => deletion === null).length - ready.length;
  return { values, missing: ready.length - values.length, notReady };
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
  if (replicas !== from) ctx.emit("k8s.scaled", { before: from, replicas });
  return { ...cluster, replicas, recommendations, autoscaleAtUs: nowUs + scaledUs(SYNC_SECONDS) };
}
