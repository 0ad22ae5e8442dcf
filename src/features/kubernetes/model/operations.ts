/** Keeps the latest rollouts and drains, and notes when they are over. */

import type { Context } from "../../../engine/kernel/index.ts";
import { type Cluster, type Operation, votersReporting } from "./cluster.ts";
import { PROBE_NAMES } from "./names.ts";

const OPERATIONS_KEPT = 8;

export function beginOperation(ctx: Context, cluster: Cluster, kind: Operation["kind"]): Cluster {
  const { readinessProbe, maxUnavailable } = cluster.settings;
  const budget = maxUnavailable === null ? "no budget" : `a budget of ${maxUnavailable}`;
  const safeguard = kind === "rollout" ? PROBE_NAMES[readinessProbe] : budget;
  const begun = { kind, safeguard, startedUs: ctx.now(), isOver: false };
  return { ...cluster, operations: [...cluster.operations, begun].slice(-OPERATIONS_KEPT) };
}

export function endOperations(_ctx: Context, cluster: Cluster): Cluster {
  const { rolloutSinceUs, drains, settings, operations } = cluster;
  const isOver =
    rolloutSinceUs === null && drains.length === 0 && votersReporting(cluster) === settings.voters;
  return isOver ? { ...cluster, operations: operations.map((one) => ({ ...one, isOver })) } : cluster;
}
