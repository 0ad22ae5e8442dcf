/** A user's supervision tree as data, with every default filled in. `read-tree.ts` makes it from JSON. */

import type { AutoShutdown, RestartType, Shutdown } from "#beam/otp/index.ts";

export const STRATEGIES = ["one_for_one", "one_for_all", "rest_for_one", "dynamic"] as const;
export const RESTART_TYPES = ["permanent", "transient", "temporary"] as const;
export const AUTO_SHUTDOWNS = ["never", "any_significant", "all_significant"] as const;

/**
 * Processes of a tree.
 * @limit Supervision trees
 */
export const PROCESSES_MAX = 500;
/**
 * Levels of a tree.
 * @limit Supervision trees
 */
export const DEPTH_MAX = 20;
export const INTENSITY_MAX = 1_000_000;
export const PERIOD_MAX_S = 1_000_000;
export const START_MAX_MS = 60_000;
export const CRASHES_PER_MINUTE_MAX = 6_000;

interface ChildFields {
  /**
   * The process's registered name. Spaces and punctuation other than `. @ / -` become `_`, and a repeated id gets a
   * number.
   */
  readonly id: string;
  /** `permanent`, `transient` or `temporary`. Like the next two, it is part of the child specification. */
  readonly restart: RestartType;
  readonly shutdown: Shutdown;
  readonly significant: boolean;
}

/**
 * A tree is the JSON object of its root supervisor. A child needs only an `id`; the child specification has the
 * defaults of OTP. A worker has these fields:
 *
 * @format Supervision tree
 */
export interface WorkerSpec extends ChildFields {
  readonly type: "worker";
  /** Random crashes, as a Poisson process. Default 0. */
  readonly crashesPerMinute: number;
  /** How long `init` takes; its supervisor waits meanwhile. Default 0. */
  readonly startMs: number;
  /** It fails to start without these processes, and exits when one of them does. A repeated id means the first. */
  readonly dependsOn: readonly string[];
}

/**
 * A process with `children` is a supervisor:
 * @format Supervision tree
 */
export interface SupervisorSpec extends ChildFields {
  readonly type: "supervisor";
  /**
   * `one_for_one` (the default), `one_for_all`, `rest_for_one` or `dynamic`. The children of a dynamic supervisor are
   * started once, after the application, and are lost when it restarts.
   */
  readonly strategy: (typeof STRATEGIES)[number];
  /** `max_restarts`. Default 3. */
  readonly intensity: number;
  /** `max_seconds`. Default 5. */
  readonly period: number;
  /** `never` (the default), `any_significant` or `all_significant`. */
  readonly autoShutdown: AutoShutdown;
  /** In start order. */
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
