/** Keeps, for each rollout and drain, how long the quorum was lost while it lasted. */

import type { Context } from "../../../engine/kernel/index.ts";
import { type Cluster, type Operation, votersUp } from "./cluster.ts";

const OPERATIONS_KEPT = 8;

export function beginOperation(ctx: Context, cluster: Cluster, kind: Operation["kind"]): Cluster {
  const { readinessProbe, maxUnavailable } = cluster.settings;
  const probe = readinessProbe === "port" ? "the port probe" : "the Raft probe";
  const budget = maxUnavailable === null ? "no budget" : `a budget of ${maxUnavailable}`;
  const safeguard = kind === "rollout" ? probe : budget;
  const begun = { kind, safeguard, startedUs: ctx.now(), isOver: false, quorumLostUs: 0 };
  return { ...cluster, operations: [...cluster.operations, begun].slice(-OPERATIONS_KEPT) };
}

/** A loss counts against all operations that overlap it. */
export function trackOperations(cluster: Cluster, elapsedUs: number): Cluster {
  const { rolloutSinceUs, drains, settings, quorum } = cluster;
  const isOver = rolloutSinceUs === null && drains.length === 0 && votersUp(cluster) === settings.voters;
  const lostUs = quorum === "lost" ? elapsedUs : 0;
  const operations = cluster.operations.map((one) =>
    one.isOver ? one : { ...one, isOver, quorumLostUs: one.quorumLostUs + lostUs },
  );
  return { ...cluster, operations };
}
