/** Health reports for a guarded version: after each task, the agent reports how its loss differs from that before the switch. */

import type { Context } from "../../../engine/kernel/index.ts";
import { cast } from "../../../engine/otp/index.ts";
import { type AgentHealth, type AppliedValue, VARIABLES } from "../coordination/index.ts";
import type { LearnerState, Watch } from "./learner-state.ts";

/** Reported when training has diverged: worse than any loss that can be measured. In millionths of a nat. */
const DIVERGED = 10_000_000;
const MILLIONTHS = 1_000_000;

/** Share of the newest task in the running mean of the losses. */
const NEWEST = 0.25;

/** The version to monitor after the agent has switched to these versions, if any. */
export function watchOver(state: LearnerState, newer: readonly AppliedValue[]): Watch | null {
  const watched = newer.findLast(({ reports }) => reports > 0);
  const { recentLoss, learnt, training } = state;
  // An agent that has never trained has no baseline loss.
  if (watched === undefined || recentLoss === null) return null;
  const { variable, version, reports } = watched;
  const afterTask = learnt.tasks + (training === null ? 0 : 1);
  return { variable, version, left: reports, report: 1, best: recentLoss, afterTask };
}

/** After a task: reports its loss if the version is monitored, and updates the running mean. */
export function reportHealth(ctx: Context, state: LearnerState): LearnerState {
  const { learnt, watch, recentLoss, spec, incarnation } = state;
  const loss = learnt.lastLoss;
  const mean =
    loss === null ? recentLoss : recentLoss === null ? loss : recentLoss + NEWEST * (loss - recentLoss);
  const next = { ...state, recentLoss: mean };
  if (watch === null || learnt.tasks <= watch.afterTask) return next;
  const { variable, version, report, left, best } = watch;
  const metric = loss === null ? DIVERGED : Math.min(DIVERGED, Math.round((loss - best) * MILLIONTHS));
  const health: AgentHealth = { agent: spec.id, incarnation, variable, version, report, metric };
  cast(ctx, VARIABLES, ["health", health]);
  if (left === 1) return { ...next, watch: null };
  return {
    ...next,
    watch: { ...watch, left: left - 1, report: report + 1, best: Math.min(best, mean ?? best) },
  };
}
