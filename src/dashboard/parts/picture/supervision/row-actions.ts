/**
 * The actions on a tree row. Suspend and resume belong to the inspector (key P), which knows whether a process is
 * suspended.
 */

import type { SupervisionRow } from "#worker/assigns/views.ts";
import type { Action } from "#worker/protocol.ts";

/** Kills a row's process, crashes a running node or restarts a crashed one. Null for a row without a living process. */
export function rowAction({ kind, state, id, pid }: SupervisionRow): Action | null {
  if (kind === "node") return { kind: state === "down" ? "restart_node" : "crash_node", target: id };
  return pid === null ? null : exitAction(pid, "killed");
}

/** The action for a previewed exit: a kill signal for `killed`, otherwise the process's own exit with that reason. */
export function exitAction(pid: string, reason: string): Action {
  return reason === "killed"
    ? { kind: "kill_process", target: pid, reason: "kill" }
    : { kind: "exit_process", target: pid, reason: reason.trim() };
}
