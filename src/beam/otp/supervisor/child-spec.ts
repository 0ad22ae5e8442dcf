/** Types of child specifications, and of the child records that a supervisor keeps. */

import { isTagged, type Mfa, type Pid, type Term } from "../../kernel/index.ts";
import type { BackOff, RestartDelay } from "./restart-delay.ts";

export type RestartType = "permanent" | "transient" | "temporary";
/** `brutal_kill`, `infinity`, or how many ms a child may take to end before it is killed. */
export type Shutdown = "brutal_kill" | "infinity" | number;
/** Whether the end of significant children ends their supervisor. */
export type AutoShutdown = "never" | "any_significant" | "all_significant";
export const AUTO_SHUTDOWNS: readonly Term[] = ["never", "any_significant", "all_significant"];
export type ChildType = "worker" | "supervisor";

/** A child specification as a user writes it. Shutdown defaults to 5000 ms for workers and `infinity` for supervisors. */
export type ChildSpec = {
  readonly id: string | number;
  readonly start: Mfa;
  readonly restart?: RestartType;
  readonly shutdown?: Shutdown;
  readonly type?: ChildType;
  /** Whether its end may end the supervisor, see `autoShutdown`. */
  readonly significant?: boolean;
  /** The modules that the child runs. Default: the module of its start function. */
  readonly modules?: Modules;
  /** Overrides the supervisor's restart backoff for this child. An extension to OTP. */
  readonly restartDelay?: RestartDelay;
};

export type Modules = "dynamic" | readonly string[];

/** A child as its supervisor keeps it. */
export type Child = {
  readonly id: Term;
  readonly start: Mfa;
  readonly restart: RestartType;
  readonly shutdown: Shutdown;
  readonly type: ChildType;
  readonly significant: boolean;
  readonly modules: Modules;
  /** The running process; while `restarting` the one that died. */
  readonly pid: Pid | undefined;
  /** True while a failed restart awaits its retry, or a delayed restart is pending. */
  readonly restarting: boolean;
  /** How often it has been restarted since the supervisor started. */
  readonly restarts: number;
  readonly lastExit: { readonly reason: Term; readonly atUs: number } | undefined;
  readonly restartDelay?: RestartDelay | undefined;
  /** Consecutive failures; set only if restarts are delayed. */
  readonly backOff?: BackOff | undefined;
};

type FullChildSpec = Required<Omit<ChildSpec, "id" | "restartDelay">> & {
  readonly id: Term;
  readonly restartDelay?: RestartDelay;
};

/** The specification of a child with all defaults filled in. */
export function toChildSpec(child: Child): FullChildSpec {
  const { id, start, restart, shutdown, type, significant, modules, restartDelay } = child;
  const spec = { id, start, restart, shutdown, type, significant, modules };
  return restartDelay === undefined ? spec : { ...spec, restartDelay };
}

/** True for an exit reason that says a transient child has done its work. */
export function isOrderly(reason: Term): boolean {
  return (
    reason === "normal" || reason === "shutdown" || (isTagged(reason, "shutdown") && reason.length === 2)
  );
}
