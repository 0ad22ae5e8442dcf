/** The measurements of an Elixir program's `:telemetry` events, with their units. The Telemetry page and the results share them. */

import { sumBy } from "#beam/numeric/index.ts";
import type { EventTotals, EventTotalsByNode, MeasurementTotals } from "#beam/world/telemetry-totals.ts";
import type { Sample } from "./samples.ts";

type Totals = Pick<Sample, "eventTotals">;
type Figures = Readonly<Record<string, number>>;

interface Measurement {
  /** The event's name, a full stop, and the measurement's key. */
  readonly name: string;
  readonly unit: string;
  /** Its `mean` and `max` on one node, or on all. Empty before its first value. */
  readonly read: (sample: Totals, node?: number) => Figures;
}

/** By the end of a measurement's full name: its unit, and how many of its values make one. */
const UNITS: readonly (readonly [name: RegExp, unit: string, divisor: number])[] = [
  [/[._]per_[a-z]+$/, "", 1],
  [/[._](ns|nanoseconds?)$/, "ms", 1e6],
  [/[._](us|usec|microseconds?)$/, "ms", 1e3],
  [/[._](ms|msec|milliseconds?)$/, "ms", 1],
  [/(_s|_sec|[._]seconds)$/, "s", 1],
  [/[._](bytes(_\w+)?|byte_size|memory)$|^vm\.memory\./, "B", 1],
  [/[._](percent|percentage|pct)$/, "%", 1],
];
/** By convention, these are in native time units. */
const NATIVE_TIME = /[._](duration|latency|elapsed|time)$/;

export function listEventNames(eventTotals: EventTotalsByNode): readonly string[] {
  return [...new Set(eventTotals.flat().map(({ event }) => event))];
}

export function listMeasurements(eventTotals: EventTotalsByNode): readonly Measurement[] {
  return listEventNames(eventTotals).flatMap((event) => {
    const select = (sample: Totals, node?: number): readonly MeasurementTotals[] =>
      selectTotals(sample, event, node).flatMap((one) => one.measurements);
    return [...new Set(select({ eventTotals }).map(({ key }) => key))].map((key): Measurement => {
      const name = `${event}.${key}`;
      const isOwn = (one: MeasurementTotals): boolean => one.key === key;
      const [unit, divisor] = unitOf(name, select({ eventTotals }).filter(isOwn));
      return {
        name,
        unit,
        read: (sample, node) => newestFigures(select(sample, node).filter(isOwn), divisor),
      };
    });
  });
}

/** Of one node, or of all. */
export function selectTotals(
  { eventTotals = [] }: Totals,
  event: string,
  node?: number,
): readonly EventTotals[] {
  return eventTotals.flatMap((all, index) =>
    (node ?? index) === index ? all.filter((one) => one.event === event) : [],
  );
}

function unitOf(
  name: string,
  totals: readonly MeasurementTotals[],
): readonly [unit: string, divisor: number] {
  // A made-up or averaged time is no multiple of the clock's tick, but its size shows the unit.
  const isNative = totals.every(({ mayBeNative }) => mayBeNative) || totals.some(({ peak }) => peak >= 1e6);
  if (NATIVE_TIME.test(name) && isNative) return ["ms", 1e6];
  const [, unit = "", divisor = 1] = UNITS.find(([pattern]) => pattern.test(name)) ?? [];
  return [unit, divisor];
}

/** Over all values of the newest second that had any, on whichever nodes. */
function newestFigures(totals: readonly MeasurementTotals[], divisor: number): Figures {
  const newest = Math.max(...totals.map(({ second }) => second));
  const own = totals.filter(({ second }) => second === newest);
  if (own.length === 0) return {};
  const mean = sumBy(own, ({ sum }) => sum) / sumBy(own, ({ count }) => count);
  return { mean: mean / divisor, max: Math.max(...own.map(({ max }) => max)) / divisor };
}
