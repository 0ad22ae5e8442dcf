/** What each node keeps of a program's `:telemetry` events for the Telemetry page. It is an observation, and so outside the hash. */

import { SECOND_US } from "../base/index.ts";
import { type Node, type ObservationLog, readObservations } from "../kernel/index.ts";

/**
 * Names of `:telemetry` events that have rows on the Telemetry page: each node's first.
 *
 * @limit Elixir
 */
const EVENTS_MAX = 50;
/**
 * Measurements of one `:telemetry` event that have a row: the first.
 *
 * @limit Elixir
 */
const MEASUREMENTS_MAX = 16;
/** The readings of a clock, such as those of `:telemetry.span/3`, measure nothing. */
const CLOCK = /^((monotonic|system|os)_time|timestamp)$/;

/** The values of the newest second that had any. */
export type MeasurementTotals = {
  readonly key: string;
  /** The end of that second, in seconds. */
  readonly second: number;
  readonly count: number;
  readonly sum: number;
  readonly max: number;
  /** Whether every value so far could be a time in native units. Those are nanoseconds, and the clock ticks in microseconds. */
  readonly mayBeNative: boolean;
  /** The largest value since the start of the run. */
  readonly peak: number;
};

export type EventTotals = {
  readonly event: string;
  /** Since the start of the run. */
  readonly count: number;
  readonly measurements: readonly MeasurementTotals[];
};

export type EventTotalsByNode = readonly (readonly EventTotals[])[];

type Execution = readonly [event: string, numbers: readonly (readonly [key: string, value: number])[]];

function withExecution(
  all: readonly EventTotals[],
  [event, numbers]: Execution,
  nowUs: number,
): readonly EventTotals[] {
  const index = all.findIndex((one) => one.event === event);
  if (index < 0 && all.length >= EVENTS_MAX) return all;
  const second = Math.ceil(nowUs / SECOND_US);
  const byKey = new Map(all[index]?.measurements.map((one) => [one.key, one]));
  for (const [key, value] of numbers) {
    const known = byKey.get(key);
    if (CLOCK.test(key) || (known === undefined && byKey.size >= MEASUREMENTS_MAX)) continue;
    const { count, sum, max } = known?.second === second ? known : { count: 0, sum: 0, max: value };
    const mayBeNative = known?.mayBeNative !== false && value % 1_000 === 0;
    byKey.set(key, {
      key,
      second,
      count: count + 1,
      sum: sum + value,
      max: Math.max(max, value),
      mayBeNative,
      peak: Math.max(known?.peak ?? value, value),
    });
  }
  const totals = { event, count: (all[index]?.count ?? 0) + 1, measurements: [...byKey.values()] };
  return index < 0 ? [...all, totals] : all.with(index, totals);
}

/** Its facts are `Execution`s, filed under 0. */
export const TELEMETRY_TOTALS: ObservationLog = {
  name: "telemetry totals",
  keysKept: 1,
  reduce: (all, fact, nowUs) =>
    withExecution((all ?? []) as readonly EventTotals[], fact as Execution, nowUs),
};

export function readEventTotals({ nodes }: { readonly nodes: readonly Node[] }): EventTotalsByNode {
  return nodes.map((node) => readObservations<readonly EventTotals[]>([node], TELEMETRY_TOTALS, 0)[0] ?? []);
}
