/**
 * The children that are stopped or out of order on purpose. A supervisor's state does not tell them from a failed restart, so
 * they are noted for the checkers: in the table of a console that is in use, and stops also as observations, which no hash covers.
 */

import {
  CONSOLE_TABLE,
  type Context,
  formatTerm,
  type Node,
  type ObservationLog,
  type Pid,
  readObservations,
  type Term,
} from "../../kernel/index.ts";
import { sameTerm } from "../same-term.ts";

/** Under the serial of a supervisor, each `Change` of its children. */
const CHANGES: ObservationLog = { name: "stopped children", keysKept: 10_000 };
type Change = readonly [id: Term, isStopped: boolean];

const stoppedRow = ({ serial }: Pid, id: Term): string =>
  `stopped ${serial} ${formatTerm(id, Number.POSITIVE_INFINITY)}`;
const restartedRow = ({ serial }: Pid): string => `restarted ${serial}`;

/** After `terminate_child`, or a start that returned `ignore`. */
export function noteStopped(ctx: Context, id: Term): void {
  ctx.observe(CHANGES, ctx.self.serial, [id, true]);
  if (ctx.tableExists(CONSOLE_TABLE)) ctx.tablePut(CONSOLE_TABLE, stoppedRow(ctx.self, id), true);
}

/** After `restart_child`. */
export function noteRestarted(ctx: Context, id: Term, pid: Pid): void {
  ctx.observe(CHANGES, ctx.self.serial, [id, false]);
  if (!ctx.tableExists(CONSOLE_TABLE)) return;
  ctx.tableDelete(CONSOLE_TABLE, stoppedRow(ctx.self, id));
  ctx.tablePut(CONSOLE_TABLE, restartedRow(pid), true);
}

export function isStoppedOnPurpose(node: Node, supervisor: Pid, id: Term): boolean {
  const last = readObservations<Change>([node], CHANGES, supervisor.serial).findLast(([one]) =>
    sameTerm(one, id),
  );
  return last?.[1] ?? node.tables.get(CONSOLE_TABLE)?.get(stoppedRow(supervisor, id)) === true;
}

export function isRestartedManually(node: Node, child: Pid): boolean {
  return node.tables.get(CONSOLE_TABLE)?.get(restartedRow(child)) === true;
}
