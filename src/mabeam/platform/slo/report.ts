/** How measurements reach the nodes that evaluate the objectives. */

import type { Context } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { connectedMembers, EXTRA_NODES, isExtraNode } from "../features/extra-nodes.ts";
import { observeOutcomes } from "./totals.ts";

/** Module and registered name of the server on each member node. */
export const SLO_MONITOR = "slo_monitor";

/** Events since the last report. */
export type Outcomes = { readonly good: number; readonly bad: number };

/** Two, so that each can fail. */
export const EVALUATORS = 2;

/**
 * The connected member nodes with the lowest index. Each side of a partition thus judges what it can see. An evaluator that
 * restarts loses its windows, and the other keeps the alert firing meanwhile.
 */
export function evaluatorsOf(ctx: Context): readonly number[] {
  const members = [...(isExtraNode(ctx) ? [] : [ctx.node]), ...connectedMembers(ctx)];
  return members.sort((a, b) => a - b).slice(0, EVALUATORS);
}

/** An extra node need not be connected to every member, so it always tries the usual evaluators too. */
function recipientsOutside(ctx: Context): ReadonlySet<number> {
  const members = EXTRA_NODES.valuesIn(ctx)[0]?.node ?? 0;
  const usual = Array.from({ length: Math.min(EVALUATORS, members) }, (_, node) => node);
  return new Set([...usual, ...evaluatorsOf(ctx)]);
}

/**
 * Counts events towards an objective, without waiting. A member node's monitor batches them. From an extra node each call
 * crosses the network, so call it there a few times a second. Two zeros say that the source is alive and has nothing to count.
 */
export function reportOutcomes(ctx: Context, objective: string, { good, bad }: Outcomes): void {
  // A user's code may report outside the platform, where nothing evaluates objectives.
  if (!ctx.code.has(SLO_MONITOR)) return;
  const batch = { [objective]: { good, bad } };
  observeOutcomes(ctx, batch);
  if (!isExtraNode(ctx)) cast(ctx, SLO_MONITOR, ["count", batch]);
  else for (const node of recipientsOutside(ctx)) cast(ctx, { name: SLO_MONITOR, node }, ["batch", batch]);
}
