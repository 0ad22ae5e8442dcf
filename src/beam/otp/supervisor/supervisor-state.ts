/** A supervisor's process state: plain data, so that observers can read the tree without sending a message. */

import type { Term } from "../../kernel/index.ts";
import type { AdaptableState } from "../gen-server/adaptable.ts";
import type { NoreplyResult } from "../gen-server/server-results.ts";
import type { Child } from "./child-spec.ts";
import type { ChildTable } from "./child-table.ts";
import type { PidTable } from "./pid-table.ts";
import type { RestartWait } from "./restart-delay-wait.ts";
import type { RestartWindow } from "./restart-window.ts";
import type { Flags } from "./supervisor-flags.ts";

export type SupervisorState = AdaptableState & {
  readonly module: string;
  readonly flags: Flags;
  /** In start order. Under simple_one_for_one, it holds only the template specification. */
  readonly children: ChildTable;
  /** Children of simple_one_for_one by pid (of the dead process while restarting). */
  readonly dynamic: PidTable<Child>;
  /** The restarts that counted against the intensity at the time of the last restart. */
  readonly window: RestartWindow;
  /** Set for dynamic supervisors: how many children they may have. */
  readonly childrenMax?: number | undefined;
  /** What a dynamic supervisor puts before the start arguments of each child; absent when it has none. */
  readonly extraArguments?: readonly Term[];
  /** Pending delayed restarts; absent if there are none. */
  readonly waits?: readonly RestartWait[] | undefined;
  /** Errors accumulated in OTP's simple_one_for_one bookkeeping; absent if there are none. */
  readonly remains?: Remains | undefined;
};

/** Two bugs in OTP's simple_one_for_one, reproduced because they are observable. */
export type Remains = {
  /** A child that returned `ignore` on restart. It is listed without a pid, and makes the supervisor crash on termination. */
  readonly ignored: Child | undefined;
  /** The number of children terminated while restarting. `count_children` undercounts the active ones by this much. */
  readonly uncounted: number;
};

export const NOTHING_REMAINS: Remains = { ignored: undefined, uncounted: 0 };

/** Whether children are found by pid, not by id. */
export function keepsByPid(state: SupervisorState): boolean {
  return state.flags.strategy === "simple_one_for_one" || state.childrenMax !== undefined;
}

/** The result of a supervision step: continue, or stop with reason `shutdown`. */
export type Verdict = NoreplyResult<SupervisorState>;

/** Callback modules of the processes that are supervisors: all keep a `SupervisorState`. */
export const SUPERVISOR_MODULES: readonly string[] = ["supervisor", "dynamic_supervisor", "task_supervisor"];
