/** The switch for fallbacks and full health checks. It is part of a node's code, so a run without it is unchanged. */

import type { Context } from "../../../engine/kernel/index.ts";
import { defineHook } from "../hooks/index.ts";
import { isUnresponsive } from "./service-table.ts";

export const RESILIENCE = defineHook<true>("resilience");

/** Takes a process's context, or a node. */
export function isResilient(where: Pick<Context, "code">): boolean {
  return RESILIENCE.valuesIn(where).length > 0;
}

/** Whether a client should use its fallback at once, because the server is failing its health checks. */
export function shouldBypass(ctx: Context, server: string): boolean {
  if (!isResilient(ctx)) return false;
  const pid = ctx.whereis(server);
  return pid !== undefined && isUnresponsive(ctx, server, pid);
}

/** The switch for watching disks and circuits. Asking it is no system call, which a blocked handler would record and hash. */
export const OUTCOME_WATCHES = defineHook<true>("outcome_watches");

/** Whether this node has the table of such a watch. An extra node has none. */
export function hasWatch(ctx: Context, table: string): boolean {
  return OUTCOME_WATCHES.valuesIn(ctx).length > 0 && ctx.tableExists(table);
}
