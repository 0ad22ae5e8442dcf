/** How measurements reach the nodes that evaluate the objectives. */

import type { Context } from "../../../engine/kernel/index.ts";
import { cast } from "../../../engine/otp/index.ts";
import { connectedMembers, isExtraNode } from "../features/extra-nodes.ts";

/** Module and registered name of the server on each member node. */
export const SLO_MONITOR = "slo_monitor";

/** Events since the last report. */
export type Outcomes = { readonly good: number; readonly bad: number };

/** Two, so that each can fail. */
const EVALUATORS = 2;

/** Takes a process's context, or a node. */
export function hasObjectives({ code }: Pick<Context, "code">): boolean {
  return code.has(SLO_MONITOR);
}

/** The connected member nodes with the lowest index. An extra node that has no connection yet tries the first ones. */
export function evaluatorsOf(ctx: Context): readonly number[] {
  const members = [...(isExtraNode(ctx) ? [] : [ctx.node]), ...connectedMembers(ctx)];
  return members.length === 0 ? [0] : members.sort((a, b) => a - b).slice(0, EVALUATORS);
}

/**
 * Counts events towards an objective, without waiting. A member node's monitor batches them. From an extra node each call
 * crosses the network, so call it there a few times a second. Two zeros say that the source is alive and has nothing to count.
 */
export function reportOutcomes(ctx: Context, objective: string, { good, bad }: Outcomes): void {
  if (!hasObjectives(ctx)) return;
  const batch = { [objective]: { good, bad } };
  if (!isExtraNode(ctx)) cast(ctx, SLO_MONITOR, ["count", batch]);
  else for (const node of evaluatorsOf(ctx)) cast(ctx, { name: SLO_MONITOR, node }, ["batch", batch]);
}
