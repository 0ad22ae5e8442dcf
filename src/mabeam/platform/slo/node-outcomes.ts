/**
 * The outcomes that each node is responsible for, as running totals in a table of its monitor. Live tuning compares nodes by
 * them, so only a run whose tuning follows requests has the table.
 */

import type { Context, Module } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { addOutcomes, NO_OUTCOMES } from "./burn-rate.ts";
import { type Outcomes, SLO_MONITOR } from "./report.ts";

const TABLE = "node_outcomes";
const ROW = "totals";

/** Counts of good and bad events, by objective. */
export type Batch = { readonly [objective: string]: Outcomes };

/** The nodes of a run that counts outcomes by node have this module. */
export const nodeOutcomesModule: Module = { name: TABLE };

function countsNodeOutcomes({ code }: Pick<Context, "code">): boolean {
  return code.has(TABLE);
}

export function outcomesHere(ctx: Context): Batch {
  return (ctx.tableExists(TABLE) && (ctx.tableGet(TABLE, ROW) as Batch | undefined)) || {};
}

export function merged(batch: Batch, more: Batch): Batch {
  const sums = Object.entries(more).map(([id, one]) => [id, addOutcomes(batch[id] ?? NO_OUTCOMES, one)]);
  return { ...batch, ...Object.fromEntries(sums) };
}

/** Adds outcomes to this node's totals. It must run in the monitor's process. */
export function countHere(ctx: Context, batch: Batch): void {
  if (!countsNodeOutcomes(ctx)) return;
  if (!ctx.tableExists(TABLE)) ctx.tableNew(TABLE);
  ctx.tablePut(TABLE, ROW, merged(outcomesHere(ctx), batch));
}

/** Tells a node what came of the requests that it served, as its clients saw it. The objectives do not count them again. */
export function attributeOutcomes(ctx: Context, node: number, batch: Batch): void {
  cast(ctx, { name: SLO_MONITOR, node }, ["served", batch]);
}
