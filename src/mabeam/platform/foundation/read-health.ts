/** Health and services for the dashboard. The health is what the monitors computed, not a second opinion. */

import type { Node, Process } from "#beam/kernel/index.ts";
import {
  type ClusterHealth,
  HEALTH_MONITOR,
  type HealthState,
  healthStateOf,
  isOther,
  type NodeHealth,
  type ServiceHealth,
  statusOfScore,
} from "#foundation/health/index.ts";
import { HEALTHY, type HealthStatus, readRestarts } from "#foundation/service/index.ts";
import { memberNodes } from "../features/extra-nodes.ts";

export interface HealthReading {
  /** From 0 to 1. A node that does not report counts as 0, as all do during the first 0.1 s. */
  readonly health: number;
  readonly status: HealthStatus;
  readonly nodes: readonly {
    readonly node: string;
    readonly health: number;
    readonly status: HealthStatus;
    /** Empty if the node is down or its health monitor is silent. */
    readonly services: readonly ServiceHealth[];
    readonly unresponsiveAgents: readonly string[];
  }[];
}

export interface ServiceRow extends ServiceHealth {
  readonly node: string;
  readonly pid: string | null;
  readonly dependsOn: readonly string[];
  readonly restarts: number;
}

/** The state of the server that is registered under this name. */
export function stateOn<S>(
  node: Node,
  name: string,
  read: (process: Process) => S | undefined,
): S | undefined {
  const pid = node.names.get(name);
  const process = pid === undefined ? undefined : node.find(pid);
  return process === undefined ? undefined : read(process);
}

function monitorOf(node: Node): HealthState | undefined {
  return stateOn(node, HEALTH_MONITOR, healthStateOf);
}

function currentReport(node: Node): NodeHealth | undefined {
  const report = monitorOf(node)?.report ?? undefined;
  if (report === undefined || node.paused) return undefined;
  return node.localUs(0) - report.atUs < report.ttlUs ? report : undefined;
}

/** In a partition each side has its own roll-up; the healthier side is shown. */
function clusterHealth(nodes: readonly Node[]): ClusterHealth | undefined {
  return nodes
    .flatMap((node) => (currentReport(node) === undefined ? [] : (monitorOf(node)?.cluster ?? [])))
    .sort((a, b) => b.score - a.score)[0];
}

export function readHealth(nodes: readonly Node[]): HealthReading {
  const rows = memberNodes(nodes).map((node) => {
    const { score = 0, services = [], unresponsiveAgents = [] } = currentReport(node) ?? {};
    return { node: node.name, health: score, status: statusOfScore(score), services, unresponsiveAgents };
  });
  // While both aggregators are down or new, the nodes' own reports stand in.
  const health = clusterHealth(nodes)?.score ?? rows.reduce((sum, row) => sum + row.health, 0) / rows.length;
  return { health, status: statusOfScore(health), nodes: rows };
}

/** The named servers and supervisors that the monitors check besides the services, sorted. */
export function readOtherServers(nodes: readonly Node[]): readonly string[] {
  const probes = memberNodes(nodes).flatMap((node) => monitorOf(node)?.probes.filter(isOther) ?? []);
  return [...new Set(probes.map(({ name }) => name))].sort();
}

/** Every service of every node, in start order, and then any other server that is silent on some node. */
export function readServices(nodes: readonly Node[]): readonly ServiceRow[] {
  const specs = nodes.map(monitorOf).find((monitor) => monitor !== undefined)?.services ?? [];
  const silent = memberNodes(nodes).flatMap(
    (node) => currentReport(node)?.services.slice(specs.length) ?? [],
  );
  const others = [...new Set(silent.map(({ name }) => name))].map((name) => ({ name, dependsOn: [] }));
  return memberNodes(nodes).flatMap((node) => {
    const report = currentReport(node);
    const unknown = { status: "unhealthy", reason: node.up ? "no health report" : "node is down" } as const;
    return [...specs, ...others].map(({ name, dependsOn }): ServiceRow => {
      const { status, reason } =
        report === undefined
          ? unknown
          : (report.services.find((service) => service.name === name) ?? HEALTHY);
      const pid = node.names.get(name)?.toString() ?? null;
      return { node: node.name, name, status, reason, pid, dependsOn, restarts: readRestarts(node, name) };
    });
  });
}
