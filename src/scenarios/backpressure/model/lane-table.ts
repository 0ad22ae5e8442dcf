/** The public table of the lanes' measurements, shared by observers and both ends of a lane. */

import type { Context, Term } from "#beam/kernel/index.ts";
import type { Lane } from "./lane.ts";

/** Name of the public table, one row per lane. */
export const LANES = "load_lanes";

export function readLane(ctx: Context, name: string): Lane | undefined {
  return ctx.tableExists(LANES) ? (ctx.tableGet(LANES, name) as Lane | undefined) : undefined;
}

/** Does nothing while the table's owner is down, so that measuring never crashes the measured process. */
export function writeLane(ctx: Context, lane: Lane): void {
  if (ctx.tableExists(LANES)) ctx.tablePut(LANES, lane.plan.name, lane as unknown as Term);
}
