/** A user's supervision tree as data, with every default filled in. `read-tree.ts` makes it from JSON. */

import type { AutoShutdown, RestartType, Shutdown } from "../../../../engine/otp/index.ts";

export const STRATEGIES = ["one_for_one", "one_for_all", "rest_for_one", "dynamic"] as const;
export const RESTART_TYPES = ["permanent", "transient", "temporary"] as const;
export const AUTO_SHUTDOWNS = ["never", "any_significant", "all_significant"] as const;

export const PROCESSES_MAX = 500;
export const DEPTH_MAX = 20;
export const INTENSITY_MAX = 1_000_000;
export const PERIOD_MAX_S = 1_000_000;
export const START_MAX_MS = 60_000;
export const CRASHES_PER_MINUTE_MAX = 6_000;

interface ChildFields {
  /** Unique in the tree, and the process's registered name. */
  readonly id: string;
  readonly restart: RestartType;
  readonly shutdown: Shutdown;
  readonly significant: boolean;
}

export interface WorkerSpec extends ChildFields {
  readonly type: "worker";
  readonly crashesPerMinute: number;
  /** How long `init` takes; its supervisor waits meanwhile. */
  readonly startMs: number;
  /** It fails to start without these processes, and exits when one of them does. */
  readonly dependsOn: readonly string[];
}

export interface SupervisorSpec extends ChildFields {
  readonly type: "supervisor";
  /** `dynamic`: its children are started once, after the application, and are lost when it restarts. */
  readonly strategy: (typeof STRATEGIES)[number];
  readonly intensity: number;
  /** In seconds. */
  readonly period: number;
  readonly autoShutdown: AutoShutdown;
  readonly children: readonly ProcessSpec[];
}

export type ProcessSpec = WorkerSpec | SupervisorSpec;

export interface Tree extends SupervisorSpec {
  /** What the source did not say, or what was changed on reading it. */
  readonly assumptions: readonly string[];
}

export interface Placed {
  readonly spec: ProcessSpec;
  readonly parent: SupervisorSpec | undefined;
}

/** In start order. */
export function processesOf(spec: ProcessSpec, parent?: SupervisorSpec): readonly Placed[] {
  const below = spec.type === "supervisor" ? spec.children.flatMap((child) => processesOf(child, spec)) : [];
  return [{ spec, parent }, ...below];
}
