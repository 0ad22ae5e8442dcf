/** Reads the state of every node's alert server, for observers. */

import type { Node } from "#beam/kernel/index.ts";
import { ALERTS, type AlertsState, readAlerts } from "./alerts-state.ts";

export interface AlertsReading extends AlertsState {
  readonly node: string;
  /** The server's address in actions: `n1:alerts`. */
  readonly target: string;
}

export function readAlertServers(nodes: readonly Node[]): readonly AlertsReading[] {
  return nodes.flatMap((node) => {
    const pid = node.up ? node.names.get(ALERTS) : undefined;
    const process = pid === undefined ? undefined : node.find(pid);
    const state = process === undefined ? undefined : readAlerts(process);
    return state === undefined ? [] : [{ ...state, node: node.name, target: `${node.name}:${ALERTS}` }];
  });
}

/** A rule's current values by subject. Subjects without a value are left out. */
export function valuesOf(servers: readonly AlertsReading[], rule: string): Readonly<Record<string, number>> {
  const watches = servers.flatMap((server) => server.watches.filter((watch) => watch.rule === rule));
  return Object.fromEntries(
    watches.flatMap(({ subject, value }) => (value === null ? [] : [[subject, value] as const])),
  );
}

/** The thresholds of these rules, by rule id. */
export function thresholdsOf(
  servers: readonly AlertsReading[],
  ids: readonly string[],
): Readonly<Record<string, number>> {
  const rules = servers.flatMap((server) => server.rules);
  return Object.fromEntries(
    ids.flatMap((id) => rules.filter((rule) => rule.id === id).map(({ threshold }) => [id, threshold])),
  );
}
