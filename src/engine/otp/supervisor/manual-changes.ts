/**
 * The children that are stopped or out of order on purpose. A supervisor's state does not tell them from a failed restart, so
 * once a console is in use, they are noted in its table for the supervision checkers.
 */

import {
  CONSOLE_TABLE,
  type Context,
  formatTerm,
  type Node,
  type Pid,
  type Term,
} from "../../kernel/index.ts";

const stoppedRow = ({ serial }: Pid, id: Term): string =>
  `stopped ${serial} ${formatTerm(id, Number.POSITIVE_INFINITY)}`;
const restartedRow = ({ serial }: Pid): string => `restarted ${serial}`;

/** After `terminate_child`, or a start that returned `ignore`. */
export function noteStopped(ctx: Context, id: Term): void {
  if (ctx.tableExists(CONSOLE_TABLE)) ctx.tablePut(CONSOLE_TABLE, stoppedRow(ctx.self, id), true);
}

/** After `restart_child`. */
export function noteRestarted(ctx: Context, id: Term, pid: Pid): void {
  if (!ctx.tableExists(CONSOLE_TABLE)) return;
  ctx.tableDelete(CONSOLE_TABLE, stoppedRow(ctx.self, id));
  ctx.tablePut(CONSOLE_TABLE, restartedRow(pid), true);
}

export function isStoppedOnPurpose(node: Node, supervisor: Pid, id: Term): boolean {
  return node.tables.get(CONSOLE_TABLE)?.get(stoppedRow(supervisor, id)) === true;
}

export function isRestartedManually(node: Node, child: Pid): boolean {
  return node.tables.get(CONSOLE_TABLE)?.get(restartedRow(child)) === true;
}
