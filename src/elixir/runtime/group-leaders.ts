/** The group leaders of a node's processes, from edition 5 on. A process without a row has the node's `:user`. */

import type { Context, Pid } from "../../engine/kernel/index.ts";
import { editionOf } from "./execution.ts";

/** By a process's serial: its pid and its leader. It exists once a process has a leader of its own. */
const TABLE = "$group_leaders";
const EDITION = 5;
/** An exit leaves its row behind, so each process with such a serial removes those of the dead. */
const SWEEP_SERIALS = 256;

/** Earlier editions must read nothing here, because what a process has read enters their hashes. */
const hasLeaders = (ctx: Context): boolean => editionOf(ctx) >= EDITION && ctx.tableExists(TABLE);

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

/** Gives a process that has just been spawned the leader of the running one, and returns it. */
export function inheritLeader(ctx: Context, child: Pid): Pid {
  const leader = leaderOf(ctx, ctx.self);
  if (leader !== undefined) setLeader(ctx, child, leader);
  return child;
}
