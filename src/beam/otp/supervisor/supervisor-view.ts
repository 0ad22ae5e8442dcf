/** A read-only view of a supervisor for observers. Reading it sends no message and adds no trace event. */

import type { Pid, Process, Term } from "../../kernel/index.ts";
import { serverModuleOf, stateIn } from "../gen-server/server-state.ts";
import type { AutoShutdown, Child, ChildType, RestartType, Shutdown } from "./child-spec.ts";
import { listed } from "./child-table.ts";
import { tableValues } from "./pid-table.ts";
import { has, type RestartWait } from "./restart-delay-wait.ts";
import { restartTimesUs } from "./restart-window.ts";
import type { Strategy } from "./supervisor-flags.ts";
import { SUPERVISOR_MODULES, type SupervisorState } from "./supervisor-state.ts";

export interface SupervisedChild {
  readonly id: Term;
  readonly pid: Pid | "restarting" | undefined;
  readonly restart: RestartType;
  readonly shutdown: Shutdown;
  readonly type: ChildType;
  readonly significant: boolean;
  /** When a delayed restart is due. */
  readonly restartDueUs: number | undefined;
  /** Restarts since the supervisor started. */
  readonly restarts: number;
  readonly lastExit: { readonly reason: Term; readonly atUs: number } | undefined;
}

export interface SupervisorView {
  readonly module: string;
  readonly strategy: Strategy;
  readonly intensity: number;
  /** In seconds. */
  readonly period: number;
  readonly autoShutdown: AutoShutdown;
  /** The times of the restarts in the intensity window as of the last restart, oldest first. */
  readonly restartsUs: readonly number[];
  /** In start order. */
  readonly children: readonly SupervisedChild[];
}

/** True for a supervisor of any kind that has finished `init`. */
export function isSupervisor(process: Process): boolean {
  const module = serverModuleOf(process);
  return module !== undefined && SUPERVISOR_MODULES.includes(module);
}

/** What a state keeps in packed structures. `specs` is in start order, and `dynamic` has the children that are found by pid. */
export function unpackSupervisor({ children, dynamic, window }: SupervisorState): {
  readonly specs: readonly Child[];
  readonly dynamic: readonly Child[];
  readonly restartsUs: readonly number[];
} {
  return { specs: listed(children), dynamic: tableValues(dynamic), restartsUs: restartTimesUs(window) };
}

/** What a supervisor of any kind keeps; undefined for other processes and for one that is still in `init`. */
export function readSupervisor(process: Process): SupervisorView | undefined {
  if (!isSupervisor(process)) return undefined;
  const state = stateIn(process.state) as SupervisorState;
  const { module, flags, waits } = state;
  const { strategy, intensity, period, autoShutdown } = flags;
  const { specs, dynamic, restartsUs } = unpackSupervisor(state);
  const all = strategy === "simple_one_for_one" || dynamic.length > 0 ? dynamic : specs;
  return {
    module,
    strategy,
    intensity,
    period,
    autoShutdown,
    restartsUs,
    children: all.map((one) => viewOf(one, waits)),
  };
}

function viewOf(child: Child, waits: readonly RestartWait[] | undefined): SupervisedChild {
  const { id, restart, shutdown, type, significant, restarts, lastExit } = child;
  const pid = child.restarting ? "restarting" : child.pid;
  const restartDueUs = child.restarting ? dueUsOf(child, waits) : undefined;
  return { id, pid, restart, shutdown, type, significant, restartDueUs, restarts, lastExit };
}

function dueUsOf({ id, pid }: Child, waits: readonly RestartWait[] | undefined): number | undefined {
  return waits?.find(({ members }) => has(members, id) || has(members, pid))?.dueUs;
}
