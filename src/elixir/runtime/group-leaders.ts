/** Stores the group leaders of a node's processes. The leader of a process without a row is the node's `:user`. */

import type { Context, Pid } from "#beam/kernel/index.ts";
import { MACHINE } from "./machine.ts";

/** The table from a pid's serial number to `[pid, leader]`. It is created when the first process gets a leader of its own. */
const TABLE = "$group_leaders";
/** An exit leaves its row behind, so the rows of dead processes are removed whenever a serial that is a multiple of this gets a row. */
const SWEEP_SERIALS = 256;

/** The compiler has no such table, and may not ask for one. */
const hasLeaders = (ctx: Context): boolean => MACHINE.context !== undefined && ctx.tableExists(TABLE);

export function leaderOf(ctx: Context, { serial }: Pid): Pid | undefined {
  return hasLeaders(ctx) ? (ctx.tableGet(TABLE, serial) as readonly Pid[] | undefined)?.[1] : undefined;
}

export function setLeader(ctx: Context, pid: Pid, leader: Pid | undefined): void {
  if (leader === undefined) {
    if (hasLeaders(ctx)) ctx.tableDelete(TABLE, pid.serial);
    return;
  }
  ctx.tableNew(TABLE, { access: "public", outlivesOwner: true });
  if (pid.serial % SWEEP_SERIALS === 0)
    for (const [serial, row] of ctx.tableEntries(TABLE))
      if (!ctx.isAlive((row as readonly Pid[])[0] as Pid)) ctx.tableDelete(TABLE, serial);
  ctx.tablePut(TABLE, pid.serial, [pid, leader]);
}

/** Gives a newly spawned process the group leader of the running one. Returns the child. */
export function inheritLeader(ctx: Context, child: Pid): Pid {
  const leader = leaderOf(ctx, ctx.self);
  if (leader !== undefined) setLeader(ctx, child, leader);
  return child;
}
