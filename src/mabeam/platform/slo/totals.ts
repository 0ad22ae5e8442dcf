/**
 * Each objective's good and bad events since the start of the run. They are observed where they happen, so they change no
 * hash, and a crash or a partition loses none.
 */

import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";

/** By objective. One without events is absent. */
export type OutcomeTotals = { readonly [objective: string]: { readonly good: number; readonly bad: number } };

function added(totals: OutcomeTotals, more: OutcomeTotals): OutcomeTotals {
  const sums = { ...totals };
  for (const [id, { good, bad }] of Object.entries(more))
    sums[id] = { good: good + (sums[id]?.good ?? 0), bad: bad + (sums[id]?.bad ?? 0) };
  return sums;
}

const TOTALS: ObservationLog = {
  name: "objective_totals",
  keysKept: 1,
  reduce: (totals, more) => added((totals ?? {}) as OutcomeTotals, more as OutcomeTotals),
};

export function observeOutcomes(ctx: Context, batch: OutcomeTotals): void {
  ctx.observe(TOTALS, 0, batch);
}

/** `nodes` must include the extra nodes, where clients report. */
export function readOutcomeTotals(nodes: readonly Node[]): OutcomeTotals {
  return readObservations<OutcomeTotals>(nodes, TOTALS, 0).reduce(added, {});
}
