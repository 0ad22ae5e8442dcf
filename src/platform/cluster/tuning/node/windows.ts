/** A node's measurements for live trials: what its own telemetry has recorded in each window, and under which values. */

import type { Context } from "../../../../engine/kernel/index.ts";
import { EMPTY_HISTOGRAM, mergeHistograms } from "../../../../engine/numeric/index.ts";
import { leasedValues, SETTINGS_ROW } from "../../../foundation/config/index.ts";
import { CONFIG_SERVER, type Settings } from "../../../foundation/service/index.ts";
import { METRICS_TABLE, seriesHere } from "../../../foundation/telemetry/index.ts";
import { variableOf } from "../../../mabeam/variables/index.ts";
import { NO_TOTAL, type Total, type Totals, valueIn } from "../../../tuning/measure/index.ts";
import type { LoopView, Values, Window } from "../../../tuning/model/index.ts";
import { type Goal, type Loop, nameOf } from "../../../tuning/model/index.ts";

/** Long enough to hold the values from before a trial, its vote and the start of its probation. */
const WINDOWS_KEPT = 24;

export type Recorder = Pick<Window, "startUs" | "point" | "changedUs"> & {
  /** At the start of the open window; null while there is no telemetry. */
  readonly totals: Totals | null;
  readonly windows: readonly Window[];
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
      leased[name] ?? variableOf(view, name)?.value ?? initial,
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

export function closeWindow(ctx: Context, { goals }: Loop, recorder: Recorder): Recorder {
  const { startUs, point, changedUs, totals: before, windows } = recorder;
  const [endUs, totals] = [ctx.now(), totalsHere(ctx, goals)];
  const next = { ...recorder, startUs: endUs, totals };
  if (before === null || totals === null || endUs === startUs) return next;
  // A restarted telemetry server counts from 0.
  if (Object.entries(before).some(([id, { count }]) => (totals[id]?.count ?? 0) < count)) return next;
  const values = goals.flatMap((goal) => {
    const value = valueIn(goal, before, totals, (endUs - startUs) / 1_000_000);
    return value === undefined ? [] : [[goal.key, value]];
  });
  const window = { startUs, endUs, point, changedUs, values: Object.fromEntries(values) };
  return { ...next, windows: [...windows, window].slice(-WINDOWS_KEPT) };
}
