/**
 * The node's table of metrics, and the functions that update it.
 *
 * The table is public and owned by the gen_server "telemetry", so any process of the node updates it without a message and never
 * blocks. While the server is down there is no table, and values are dropped.
 *
 * Rows: `event/NAME` the metrics that an event feeds (none, for most events), `metric/ID` a definition, `series/KEY` a
 * series, `labels/ID` how many series a metric has, `open/ID` the start times of open spans.
 */

import { memoizeByName, memoizeByObject, prefixed } from "#beam/base/index.ts";
import { type Context, formatTerm, type Term } from "#beam/kernel/index.ts";
import { defineHook } from "../hooks/index.ts";
import {
  type MetricDefinition,
  OPEN_SPANS_MAX,
  RETENTION_US,
  SERIES_PER_METRIC_MAX,
  UNKNOWN_EVENTS,
  UNUSABLE_VALUES,
} from "./metric.ts";
import { fedSeries, isUsable, type Labels, type Series, seriesKey } from "./series.ts";

/** Name of the table. */
export const METRICS_TABLE = "telemetry_metrics";

export const EVENT_ROW = "event/";
export const METRIC_ROW = "metric/";
export const SERIES_ROW = "series/";
export const LABELS_ROW = "labels/";
export const OPEN_ROW = "open/";

/** The metrics that an event feeds, and those whose spans it starts. */
export type EventRules = {
  readonly feeds: readonly MetricDefinition[];
  readonly begins: readonly MetricDefinition[];
};

export const NO_RULES: EventRules = { feeds: [], begins: [] };

/** Each is told every value that a metric takes. They may only call `ctx.observe`, so that they change no run. */
export const METRIC_OBSERVERS =
  defineHook<(ctx: Context, metric: string, value: number) => void>("metric_observers");

type OpenSpan = readonly [key: Term, startUs: number];

/** Seeded bug: a new value replaces its series, instead of being added to it. */
const OVERWRITES_SERIES = "telemetry_overwrites_series";

const LABEL_LENGTH_MAX = 40;
const OTHER = "other";

type Fields = { readonly [name: string]: Term };

/** A series' labels and row key. They are built once for each combination of label values, not for each event. */
interface SeriesName {
  readonly labels: Labels;
  readonly row: string;
  /** Adds the value of the metric's next label. */
  withLabel(value: string): SeriesName;
}

function seriesName(definition: MetricDefinition, values: readonly string[]): SeriesName {
  const labels: Labels = Object.fromEntries(values.map((value, i) => [definition.labels?.[i], value]));
  return {
    labels,
    row: SERIES_ROW + seriesKey(definition.id, labels),
    withLabel: memoizeByName((value) => seriesName(definition, [...values, value])),
  };
}

const unlabelled = memoizeByObject((definition: MetricDefinition) => seriesName(definition, []));
const eventRow = prefixed(EVENT_ROW);

/** Feeds every metric of an event. Never raises: what cannot be used is counted. */
export function feedEvent(ctx: Context, event: string, data: Term): void {
  if (!ctx.tableExists(METRICS_TABLE)) return;
  const rules = ctx.tableGet(METRICS_TABLE, eventRow(event)) as EventRules | undefined;
  if (rules === undefined) {
    feedSeries(ctx, UNKNOWN_EVENTS, unlabelled(UNKNOWN_EVENTS).withLabel(event), 1);
    return;
  }
  for (const definition of rules.feeds) feedMetric(ctx, definition, fieldsOf(data));
  for (const definition of rules.begins) beginSpan(ctx, definition, fieldsOf(data));
}

/** All series of this node, for a process that watches them. */
export function seriesHere(ctx: Context): readonly Series[] {
  if (!ctx.tableExists(METRICS_TABLE)) return [];
  return ctx
    .tableEntries(METRICS_TABLE)
    .filter(([key]) => String(key).startsWith(SERIES_ROW))
    .map(([, row]) => row as Series);
}

function fieldsOf(data: Term): Fields {
  const isRecord =
    typeof data === "object" && data !== null && Object.getPrototypeOf(data) === Object.prototype;
  return isRecord ? (data as Fields) : {};
}

function feedMetric(ctx: Context, definition: MetricDefinition, fields: Fields): void {
  const { id, value: field, since, divideBy = 1, only } = definition;
  if (only !== undefined && fields[only[0]] !== only[1]) return;
  const given =
    since === undefined ? (field === undefined ? 1 : fields[field]) : endSpan(ctx, definition, fields);
  if (given === undefined && since !== undefined) return;
  if (!isUsable(definition, given)) {
    feedSeries(ctx, UNUSABLE_VALUES, unlabelled(UNUSABLE_VALUES).withLabel(id), 1);
    return;
  }
  let name = unlabelled(definition);
  for (const label of definition.labels ?? []) name = name.withLabel(labelText(fields[label]));
  feedSeries(ctx, definition, name, given / divideBy);
  for (const observe of METRIC_OBSERVERS.valuesIn(ctx)) observe(ctx, id, given / divideBy);
}

function beginSpan(ctx: Context, { id, since }: MetricDefinition, fields: Fields): void {
  const key = fields[since?.by ?? ""];
  const others = openSpans(ctx, id).filter(([other]) => other !== key);
  ctx.tablePut(METRICS_TABLE, OPEN_ROW + id, [...others, [key, ctx.now()] as const].slice(-OPEN_SPANS_MAX));
}

/** Ends a span and returns its duration; undefined if it started on another node or too long ago. */
function endSpan(ctx: Context, { id, since }: MetricDefinition, fields: Fields): number | undefined {
  const key = fields[since?.by ?? ""];
  const open = openSpans(ctx, id);
  const begun = open.find(([other]) => other === key);
  if (begun === undefined) return undefined;
  ctx.tablePut(
    METRICS_TABLE,
    OPEN_ROW + id,
    open.filter((span) => span !== begun),
  );
  return ctx.now() - begun[1];
}

function openSpans(ctx: Context, id: string): readonly OpenSpan[] {
  return (ctx.tableGet(METRICS_TABLE, OPEN_ROW + id) as readonly OpenSpan[] | undefined) ?? [];
}

function labelText(value: Term): string {
  return typeof value === "string" ? value.slice(0, LABEL_LENGTH_MAX) : formatTerm(value, LABEL_LENGTH_MAX);
}

function feedSeries(ctx: Context, definition: MetricDefinition, name: SeriesName, value: number): void {
  const hasRoom = ctx.tableHas(METRICS_TABLE, name.row) || makeRoom(ctx, definition);
  const { row, labels } = hasRoom
    ? name
    : seriesName(
        definition,
        (definition.labels ?? []).map(() => OTHER),
      );
  const before = ctx.hasDefect(OVERWRITES_SERIES)
    ? undefined
    : (ctx.tableGet(METRICS_TABLE, row) as Series | undefined);
  ctx.tablePut(METRICS_TABLE, row, fedSeries(definition, labels, before, [value, ctx.now()]));
}

/** Reserves room for a new series. False if the metric is at its series limit and none has expired. */
function makeRoom(ctx: Context, { id }: MetricDefinition): boolean {
  const row = LABELS_ROW + id;
  const count = (ctx.tableGet(METRICS_TABLE, row) as number | undefined) ?? 0;
  if (count < SERIES_PER_METRIC_MAX) {
    ctx.tablePut(METRICS_TABLE, row, count + 1);
    return true;
  }
  const oldestUs = ctx.now() - RETENTION_US;
  for (const [key, value] of ctx.tableEntries(METRICS_TABLE)) {
    if (typeof key !== "string" || !key.startsWith(SERIES_ROW)) continue;
    const series = value as Series;
    if (series.metric === id && series.updatedUs < oldestUs) return ctx.tableDelete(METRICS_TABLE, key);
  }
  return false;
}
