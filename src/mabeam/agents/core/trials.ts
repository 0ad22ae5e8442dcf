/** When an agent tries another value, and how it rounds that value. The search itself is in `../search.ts`. */

import type { Context } from "#beam/kernel/index.ts";
import type { LearnerState, Trials } from "./learner-state.ts";

/** The pause between experiments grows by its length after every so many failures. */
const FAILURES_PER_STEP = 4;

/** The pause between experiments grows with failures up to this many times its length. */
const PATIENCE_MAX = 4;

/** People read 0.018, not 0.018000000000000002. Powers of ten by repeated products: the same bits in every engine. */
export function roundTo2Digits(value: number): number {
  let scale = 1;
  while (value * scale < 10) scale *= 10;
  return Math.round(value * scale) / scale;
}

/** Schedules the next experiment with random jitter, so that agents take turns. */
export function postponed<S extends LearnerState>(ctx: Context, state: S, trials: Trials): S {
  const { id, config } = state.spec;
  const patience = Math.min(PATIENCE_MAX, 1 + Math.floor(trials.failures / FAILURES_PER_STEP));
  const pause = ctx.drawBetween(`agent:${id}`, 1, 2 * config.trialEveryTasks) * patience;
  return { ...state, trials: { ...trials, dueTask: state.learnt.tasks + pause } };
}
