/** The time series that rules read. Times are in milliseconds. */

import { keyOf, type Labels, NAME, type Vector } from "./labels.ts";

export interface Point {
  readonly atMs: number;
  readonly value: number;
}

export interface Series {
  readonly labels: Labels;
  readonly points: Point[];
  /** The times at which it went missing: Prometheus's staleness markers. */
  readonly staleAtMs: number[];
}

const LOOKBACK_MS = 300_000;

export class SeriesStore {
  private readonly byName = new Map<string, Map<string, Series>>();
  private readonly lastOfSource = new Map<unknown, ReadonlySet<Series>>();

  /** All that one source, a scrape or a recording rule, has at this time. What it had before and now lacks becomes stale. */
  append(source: unknown, atMs: number, vector: Vector): void {
    const present = new Set<Series>();
    for (const { labels, value } of vector) {
      const name = labels[NAME] as string;
      const family = this.byName.get(name) ?? new Map<string, Series>();
      const key = keyOf(labels);
      const series = family.get(key) ?? { labels, points: [], staleAtMs: [] };
      this.byName.set(name, family.set(key, series));
      series.points.push({ atMs, value });
      present.add(series);
    }
    for (const series of this.lastOfSource.get(source) ?? [])
      if (!present.has(series)) series.staleAtMs.push(atMs);
    this.lastOfSource.set(source, present);
  }

  named(name: string): readonly Series[] {
    return [...(this.byName.get(name)?.values() ?? [])];
  }
}

export function valueAt({ points, staleAtMs }: Series, atMs: number): number | undefined {
  const point = points.findLast((one) => one.atMs <= atMs);
  if (point === undefined || point.atMs < atMs - LOOKBACK_MS) return undefined;
  const staleMs = staleAtMs.findLast((one) => one <= atMs) ?? -1;
  return staleMs > point.atMs ? undefined : point.value;
}

/** Both ends belong to the range, as in Prometheus 2. */
export function pointsBetween({ points }: Series, startMs: number, endMs: number): readonly Point[] {
  const end = points.findLastIndex(({ atMs }) => atMs <= endMs) + 1;
  return points.slice(points.findLastIndex(({ atMs }) => atMs < startMs) + 1, end);
}
