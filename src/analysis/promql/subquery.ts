/**
 * Subqueries: an expression evaluated at every multiple of a step within a range.
 *
 * Stored samples never change, so a step is computed once and kept while it is in the range. The exception is a step at
 * the store's latest time, to which later recording rules may still add.
 */

import { type Compiled, type Evaluate, type Evaluation, spend } from "./compiled.ts";
import { keyOf, type Labels, type Vector } from "./labels.ts";
import { countUpTo, type Point, type SeriesStore } from "./series-store.ts";
import { firstIncludedMs, type PrometheusVersion } from "./version.ts";

export interface Subquery {
  readonly inner: Evaluate<Vector>;
  readonly rangeMs: number;
  readonly stepMs: number;
  readonly offsetMs: number;
  /** Whether `inner` gives the same at all times before 0. Most of a range of hours or days lies there. */
  readonly isConstantBeforeRun: boolean;
}

interface Window {
  readonly series: Map<string, { readonly labels: Labels; readonly points: Point[] }>;
  /** Of the range that was last asked for. */
  endMs: number;
  /** Steps up to this time are final. */
  finalMs: number;
}

export function subquery(query: Subquery, version: PrometheusVersion): Compiled {
  const windows = new WeakMap<SeriesStore, Window>();
  return {
    type: "range vector",
    at(evaluation, atMs) {
      const endMs = atMs - query.offsetMs;
      const startMs = endMs - query.rangeMs;
      const known = windows.get(evaluation.store);
      const window =
        known !== undefined && known.endMs <= endMs
          ? known
          : { series: new Map(), endMs, finalMs: Number.NEGATIVE_INFINITY };
      windows.set(evaluation.store, window);
      window.endMs = endMs;
      const firstMs = firstIncludedMs(version, startMs);
      trim(window, firstMs);
      extend(window, query, evaluation, Math.max(firstMs, window.finalMs + 1));
      return { series: [...window.series.values()], startMs, endMs };
    },
  };
}

/** Drops the steps that have left the range, and those that are not final. */
function trim({ series, finalMs }: Window, firstMs: number): void {
  for (const [key, { points }] of series) {
    points.length = countUpTo(points, finalMs);
    points.splice(0, countUpTo(points, firstMs - 1));
    if (points.length === 0) series.delete(key);
  }
}

function extend(window: Window, query: Subquery, evaluation: Evaluation, fromMs: number): void {
  const { inner, stepMs, isConstantBeforeRun } = query;
  let atMs = Math.ceil(fromMs / stepMs) * stepMs;
  while (atMs <= window.endMs) {
    const sameUntilMs = isConstantBeforeRun && atMs < 0 ? Math.min(-1, window.endMs) : atMs;
    const lastMs = Math.floor(sameUntilMs / stepMs) * stepMs;
    const elements = inner(evaluation, atMs);
    spend(evaluation, elements.length * ((lastMs - atMs) / stepMs));
    for (const { labels, value } of elements) {
      const key = keyOf(labels);
      const series = window.series.get(key) ?? { labels, points: [] };
      window.series.set(key, series);
      for (let pointMs = atMs; pointMs <= lastMs; pointMs += stepMs)
        series.points.push({ atMs: pointMs, value });
    }
    if (lastMs < evaluation.store.latestMs) window.finalMs = lastMs;
    atMs = lastMs + stepMs;
  }
}
