/** The state of a node's health monitor, and the row it publishes for the alerts. */

import type { Process, Ref } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Condition, ServiceSpec } from "../service/index.ts";
import type { Probe } from "./probes.ts";
import type { Aggregation, ClusterHealth, NodeHealth } from "./roll-up.ts";

/** Module, registered name and table. */
export const HEALTH_MONITOR = "health_monitor";

export const CONDITIONS_ROW = "conditions";

export type PublishedConditions = {
  readonly conditions: readonly Condition[];
  /** False while a new monitor cannot know everything yet: a missing condition is then no good news. */
  readonly isComplete: boolean;
  readonly expiresUs: number;
};

export type HealthArgs = { readonly services: readonly ServiceSpec[]; readonly nodes: number };

export type HealthState = HealthArgs & {
  readonly intervalUs: number;
  readonly timeoutUs: number;
  readonly restartAfterUs: number;
  readonly startedUs: number;
  readonly timer: Ref;
  /** Makes the service registry kill this process, unless the next round cancels it. */
  readonly watchdog: Ref | null;
  readonly probes: readonly Probe[];
  /** When agents of this node were seen to have restarted; those that restarted in the same round count once. */
  readonly agentRestartsUs: readonly number[];
  readonly report: NodeHealth | null;
  /** Only on the nodes that collect the reports. */
  readonly aggregation: Aggregation | null;
  readonly cluster: ClusterHealth | null;
};

export function healthStateOf(process: Process): HealthState | undefined {
  const server = serverStateOf(process);
  return server?.module === HEALTH_MONITOR ? (server.state as HealthState) : undefined;
}
