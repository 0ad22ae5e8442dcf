/** Health of a node from its services, and of the cluster from its nodes. Pure. */

import type { HealthStatus } from "../service/index.ts";

export type ServiceHealth = { readonly name: string; readonly status: HealthStatus; readonly reason: string };

export type NodeHealth = {
  readonly node: number;
  /** From 0 to 1: (healthy + degraded / 2) / all services. */
  readonly score: number;
  readonly services: readonly ServiceHealth[];
  readonly unresponsiveAgents: readonly string[];
  /** By the clock of its node. */
  readonly atUs: number;
  /** How long the report counts. */
  readonly ttlUs: number;
};

export type Aggregation = {
  readonly sinceUs: number;
  /** By node. */
  readonly reports: readonly ({ readonly report: NodeHealth; readonly receivedUs: number } | null)[];
};

export type ClusterHealth = {
  /** Mean over all nodes; one without a current report counts as 0. */
  readonly score: number;
  /** By node; null without a current report. */
  readonly nodes: readonly (NodeHealth | null)[];
};

const WEIGHTS: Readonly<Record<HealthStatus, number>> = { healthy: 1, degraded: 0.5, unhealthy: 0 };

export function scoreOf(services: readonly ServiceHealth[]): number {
  return services.reduce((sum, { status }) => sum + WEIGHTS[status], 0) / services.length;
}

export function statusOfScore(score: number): HealthStatus {
  if (score === 1) return "healthy";
  return score > 0.5 ? "degraded" : "unhealthy";
}

export function rollUp({ reports }: Aggregation, nowUs: number): ClusterHealth {
  const nodes = reports.map((one) =>
    one !== null && nowUs - one.receivedUs < one.report.ttlUs ? one.report : null,
  );
  return { score: nodes.reduce((sum, node) => sum + (node?.score ?? 0), 0) / nodes.length, nodes };
}
