/** Reduces the samples of several rounds to one result per benchmark case. */

import { medianOf, type Spread, spreadOf } from "../measuring/statistics.ts";
import type { Pass, Sample, Slices } from "./measure.ts";

/** The result of one case in one engine. Rates are operations per second. */
export interface Figure {
  readonly id: string;
  /** Number of rounds, each in its own isolate. */
  readonly runs: number;
  /** Number of measured passes over all rounds. */
  readonly passes: number;
  /** Median over the rounds of each round's median. The spread is across rounds, or across passes if there is only one round. */
  readonly wall: Spread;
  /** The same by CPU time, if the engine reports it. */
  readonly cpu?: Spread;
  readonly hash: string;
  readonly eventsPerOperation: number;
  readonly bytesPerProcess?: number;
  readonly slices?: Slices;
}

/** The figures of one engine. */
export interface EngineFigures {
  /** E.g. `Node 20.20.2`. */
  readonly engine: string;
  readonly figures: readonly Figure[];
}

/** Merges one case's samples from all rounds. There must be at least one. */
export function figureOf(samples: readonly Sample[]): Figure {
  const [first] = samples as readonly [Sample, ...Sample[]];
  const wall = ratesOf(samples, ({ operations, wallMs }) => (operations * 1e3) / wallMs);
  const isTimed = samples.every(({ passes }) =>
    passes.every(({ cpuMs }) => cpuMs !== undefined && cpuMs > 0),
  );
  const bytes = samples.flatMap(({ bytesPerProcess }) => bytesPerProcess ?? []);
  const slices = samples.flatMap((sample) => sample.slices ?? []);
  return {
    id: first.id,
    runs: samples.length,
    passes: samples.reduce((sum, { passes }) => sum + passes.length, 0),
    wall,
    ...(isTimed
      ? { cpu: ratesOf(samples, ({ operations, cpuMs }) => (operations * 1e3) / (cpuMs as number)) }
      : {}),
    hash: Array.from(new Set(samples.map(({ hash }) => hash))).join(" "),
    eventsPerOperation: first.eventsPerOperation,
    ...(bytes.length > 0 ? { bytesPerProcess: medianOf(bytes) } : {}),
    ...(slices.length > 0 ? { slices: slicesOf(slices) } : {}),
  };
}

function ratesOf(samples: readonly Sample[], rate: (pass: Pass) => number): Spread {
  const byRun = samples.map(({ passes }) => passes.map(rate));
  if (byRun.length === 1) return spreadOf(byRun[0] ?? []);
  return spreadOf(byRun.map((rates) => medianOf(rates)));
}

function slicesOf(slices: readonly Slices[]): Slices {
  return {
    p99Ms: medianOf(slices.map(({ p99Ms }) => p99Ms)),
    worstMs: medianOf(slices.map(({ worstMs }) => worstMs)),
  };
}

/** Ids of the cases whose hash differs between rounds or engines. */
export function differingShapes(engines: readonly EngineFigures[]): readonly string[] {
  const ids = Array.from(new Set(engines.flatMap(({ figures }) => figures.map(({ id }) => id))));
  return ids.filter((id) => {
    const hashes = engines.flatMap(({ figures }) => figures.find((figure) => figure.id === id)?.hash ?? []);
    return new Set(hashes).size > 1 || hashes.some((hash) => hash.includes(" "));
  });
}
