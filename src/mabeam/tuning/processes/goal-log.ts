/**
 * Logs each node's measurements of the tuning goals. A goal is a statistic of a metric, such as a p95 latency, that the agents
 * optimise or must keep within a limit. Pages and reports read the log, and simulated code never does.
 */

import type { Context, ObservationLog } from "#beam/kernel/index.ts";
import { CLIENT_FIGURES } from "../../platform/readings/client-figures.ts";
import { mergeTallies, type Tally, tallyIn } from "../measure/index.ts";
import { type Goal, type LiveStudy, type Loop, type LoopView, TUNING } from "../model/index.ts";
import type { Recorder } from "./node/windows.ts";

/** What one node measured in one window of half a second. */
export type GoalFact = {
  /** One tally for each goal, in the order of `watchedGoals`. A tally holds the sums or histogram that give the goal's value. */
  readonly tallies: readonly Tally[];
  /**
   * The node's values of the live variables (those tuned on the running service), as a JSON array. It is null if the node took
   * part in a trial, which tests other values than the agreed ones.
   */
  readonly values: string | null;
};

/** The `GoalFact`s of the last ten minutes, keyed by the end time of their window. */
export const GOAL_LOG: ObservationLog = { name: "goal_windows", keysKept: 1_200 };

/** The tallies of the whole run. */
export const GOAL_TOTALS: ObservationLog = {
  name: "goal_totals",
  keysKept: 1,
  reduce: (totals, more) =>
    (more as readonly Tally[]).map((tally, at) =>
      mergeTallies([tally, (totals as readonly Tally[] | undefined)?.[at] ?? []].flat()),
    ),
};

/** The tallies of the whole run for `rankedGoals`. */
export const RANKED_TOTALS: ObservationLog = { ...GOAL_TOTALS, name: "ranked_totals" };

/** The goals by which Measure's search ranks values: each study's objective, and then each interest's metric. */
export function rankedGoals({ studies, interests }: Loop): readonly Goal[] {
  return [...studies.map(({ objective }) => objective), ...interests.map(({ goal }) => goal)];
}

export interface WatchedGoal {
  readonly study: LiveStudy;
  readonly goal: Goal;
}

/**
 * The goals that are logged: the objective and then the constraints of each study (a group of variables that are tuned
 * together). The latency and the failures of the built-in service are left out, because the pages get those from
 * `CLIENT_FIGURES`.
 */
export function watchedGoals(where: Pick<Context, "code">, { studies }: Loop): readonly WatchedGoal[] {
  const builtIn = CLIENT_FIGURES.valuesIn(where).filter(({ service }) => service === undefined);
  const isCountedByClients = ({ metric: { id }, limit }: Goal): boolean =>
    builtIn.some(({ metric, failures }) => id === (limit === null ? metric : failures));
  const all = studies.flatMap((study) =>
    [study.objective, ...study.constraints].flatMap((goal) =>
      isCountedByClients(goal) ? [] : { study, goal },
    ),
  );
  const ids = all.map(({ goal }) => goalId(goal));
  return all.filter(({ goal }, at) => ids.indexOf(goalId(goal)) === at);
}

/**
 * A goal's id: its key, followed by its limit if it has one. For example, "app.good per app.calls at least 0.9" is a minimum
 * for the ratio of two counters. A constraint has the same id whichever variable declares it, so it is logged only once.
 */
export function goalId({ key, limit, isMaximized }: Goal): string {
  return limit === null ? key : `${key} at ${isMaximized ? "least" : "most"} ${limit}`;
}

/**
 * Logs the measurement window that has just ended. `open` is the node's recorder with the metric totals at the window's start,
 * and `closed` has those at its end. `loop` is the tuning configuration, and `view` is the node's copy of the tuning state.
 */
export function observeGoals(
  ctx: Context,
  loop: Loop,
  view: LoopView,
  [open, closed]: readonly [Recorder, Recorder],
): void {
  const [goals, before, after] = [watchedGoals(ctx, loop), open.totals, closed.totals];
  if (before === null || after === null) return;
  const seconds = (closed.startUs - open.startUs) / 1_000_000;
  const tallyOf = (goal: Goal): Tally => tallyIn(goal, before, after, seconds);
  ctx.observe(RANKED_TOTALS, 0, rankedGoals(loop).map(tallyOf));
  if (goals.length === 0) return;
  const tallies = goals.map(({ goal }) => tallyOf(goal));
  const isOnTrial = view[TUNING].trials.some(
    ({ leased, startedUs, endedUs }) =>
      leased.includes(ctx.node) && startedUs !== null && (endedUs ?? Infinity) > open.startUs,
  );
  const point = loop.studies.flatMap(({ variables }) => variables.map(({ spec }) => closed.point[spec.name]));
  const fact: GoalFact = { tallies, values: isOnTrial ? null : JSON.stringify(point) };
  ctx.observe(GOAL_LOG, "now", fact);
  ctx.observe(GOAL_TOTALS, 0, tallies);
}
