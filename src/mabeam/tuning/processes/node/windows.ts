/** A node's measurements for live trials: what its own telemetry has recorded in each window, and under which values. */

import type { Context } from "#beam/kernel/index.ts";
import { EMPTY_HISTOGRAM, mergeHistograms } from "#beam/numeric/index.ts";
import { leasedValues, SETTINGS_ROW } from "#foundation/config/index.ts";
import { CONFIG_SERVER, type Settings } from "#foundation/service/index.ts";
import { METRICS_TABLE, seriesHere } from "#foundation/telemetry/index.ts";
import { outcomesHere } from "../../../platform/slo/node-outcomes.ts";
import { histogramsIn, NO_TOTAL, type Total, type Totals, tailIn, valueIn } from "../../measure/index.ts";
import type { LoopView, Values, Window } from "../../model/index.ts";
import { type Goal, type Loop, nameOf, type Reading, valuesInForce } from "../../model/index.ts";

/** Long enough to hold the values from before a trial, its vote and the start of its probation. */
const WINDOWS_KEPT = 24;

export type Recorder = Pick<Window, "startUs" | "point" | "changedUs"> & {
  /** At the start of the open window; null while there is no telemetry. */
  readonly totals: Totals | null;
  readonly windows: readonly Window[];
  /** The node's outcomes at the start of the open window. Absent in the first. */
  readonly outcomes?: Reading["outcomes"];
};

export function newRecorder(ctx: Context): Recorder {
  return { startUs: ctx.now(), point: {}, changedUs: {}, totals: null, windows: [] };
}

/** Notes the values that the node really runs on, which lag behind the log while its config server does. */
export function notePoint(ctx: Context, loop: Loop, view: LoopView, recorder: Recorder): Recorder {
  const settings = ctx.tableExists(CONFIG_SERVER)
    ? (ctx.tableGet(CONFIG_SERVER, SETTINGS_ROW) as Settings)
    : {};
  const unbound = loop.studies
    .flatMap(({ variables }) => variables)
    .filter(({ definition }) => !definition.setting);
  const leased = leasedValues(ctx);
  const point: Values = Object.fromEntries([
    ...Object.entries(settings ?? {}).map(([path, value]) => [nameOf(loop, path), value]),
    ...unbound.map(({ spec: { name, initial } }) => [
      name,
      leased[name] ?? valuesInForce(view, [name])[name] ?? initial,
    ]),
  ]);
  const changed = Object.keys(point).filter((name) => point[name] !== recorder.point[name]);
  if (changed.length === 0) return recorder;
  const changedUs = {
    ...recorder.changedUs,
    ...Object.fromEntries(changed.map((name) => [name, ctx.now()])),
  };
  return { ...recorder, point: { ...recorder.point, ...point }, changedUs };
}

function totalsHere(ctx: Context, goals: readonly Goal[]): Totals | null {
  if (!ctx.tableExists(METRICS_TABLE)) return null;
  const wanted = new Set(goals.flatMap(({ metric, per }) => [metric.id, ...per]));
  const totals: Record<string, Total> = {};
  for (const { metric, count, value, histogram = EMPTY_HISTOGRAM } of seriesHere(ctx)) {
    if (!wanted.has(metric)) continue;
    const known = totals[metric] ?? NO_TOTAL;
    totals[metric] = {
      count: known.count + count,
      value: known.value + value,
      histogram: mergeHistograms(known.histogram, histogram),
    };
  }
  return totals;
}

export function closeWindow(ctx: Context, loop: Loop, recorder: Recorder): Recorder {
  const { goals } = loop;
  const { startUs, point, changedUs, totals: before, windows } = recorder;
  const [endUs, totals] = [ctx.now(), totalsHere(ctx, goals)];
  const next = {
    ...recorder,
    startUs: endUs,
    totals,
    outcomes: outcomesHere(ctx),
  };
  if (before === null || totals === null || endUs === startUs) return next;
  // A restarted telemetry server counts from 0.
  if (Object.entries(before).some(([id, { count }]) => (totals[id]?.count ?? 0) < count)) return next;
  const values = goals.flatMap((goal) => {
    const value = valueIn(goal, before, totals, (endUs - startUs) / 1_000_000);
    return value === undefined ? [] : [[goal.key, value]];
  });
  const window = {
    startUs,
    endUs,
    point,
    changedUs,
    values: Object.fromEntries(values),
    outcomes: outcomesBetween(recorder.outcomes ?? {}, next.outcomes),
    tails: tailsIn(loop, before, totals),
    histograms: histogramsIn(goals, before, totals),
  };
  return { ...next, windows: [...windows, window].slice(-WINDOWS_KEPT) };
}

/** A restarted monitor counts from 0, which leaves nothing to tell of that window. */
export function outcomesBetween(
  before: Reading["outcomes"],
  after: Reading["outcomes"],
): Reading["outcomes"] {
  const added = Object.entries(after).map(
    ([id, { good, bad }]) =>
      [id, { good: good - (before[id]?.good ?? 0), bad: bad - (before[id]?.bad ?? 0) }] as const,
  );
  return Object.fromEntries(added.filter(([, { good, bad }]) => good >= 0 && bad >= 0 && good + bad > 0));
}

function tailsIn({ studies, interests }: Loop, before: Totals, after: Totals): Reading["tails"] {
  const goals = [...studies, ...interests.map(({ goal, unitUs }) => ({ objective: goal, unitUs }))];
  const tails = goals.flatMap(({ objective, unitUs }) => {
    const tail = unitUs === null ? undefined : tailIn(objective, unitUs, before, after);
    return tail === undefined ? [] : [[objective.key, tail]];
  });
  return Object.fromEntries(tails);
}
