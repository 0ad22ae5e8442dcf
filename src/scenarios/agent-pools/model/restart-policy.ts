/**
 * Restart policies. Only under `immediate` may the node's supervisor restart a crashed agent. Under any other policy the
 * agent's start returns `ignore`, the supervisor gives the agent up, and the pool manager decides; see `reconcile.ts`.
 */

import type { Context } from "#beam/kernel/index.ts";
import { type AgentSpec, lookUpAgent } from "#mabeam/agents/core/index.ts";
import { IGNORES_RESTART_POLICY } from "./names.ts";
import { localCopy, policyOf } from "./workload-state.ts";

/**
 * Every start that the log orders has a new epoch, so a second start in one epoch is a restart after a crash. The loss of a
 * node is no crash: its agents fail over under every policy.
 */
export function mayStart(ctx: Context, { id, epoch }: AgentSpec): boolean {
  const state = localCopy(ctx)?.state;
  if (state === undefined || lookUpAgent(ctx, id)?.spec.epoch !== epoch) return true;
  return policyOf(state, id) === "immediate" || ctx.hasDefect(IGNORES_RESTART_POLICY);
}
