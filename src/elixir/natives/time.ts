/** The node's clocks, in Erlang's time units. The native unit is the nanosecond. */

/**
 * A run begins at 2020-01-01T00:00:00Z, and short computations take no time, so `:timer.tc` says nothing about speed. The only time zone is UTC.
 *
 * @difference Tables and time
 */

import type { Term } from "../../engine/kernel/index.ts";
import { badArgument, context } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { isInteger, isSmall } from "../terms/kinds.ts";
import { integer, toBigInt } from "../terms/numbers.ts";
import type { Functions, NativeModule } from "./native-module.ts";

/** A run begins at 2020-01-01T00:00:00Z, as it does in the exports. */
const EPOCH_US = 1_577_836_800_000_000;
/** The BEAM's monotonic clock starts here too, so code that takes 0 for "long ago" fails in the same way. */
const MONOTONIC_START_US = -576_460_751_000_000;
const MICROSECONDS = 1_000_000;

const PARTS_PER_SECOND: ReadonlyMap<Term, number> = new Map([
  ["second", 1],
  ["seconds", 1],
  ["millisecond", 1e3],
  ["milli_seconds", 1e3],
  ["microsecond", 1e6],
  ["micro_seconds", 1e6],
  ["nanosecond", 1e9],
  ["nano_seconds", 1e9],
  ["native", 1e9],
  ["perf_counter", 1e9],
]);

function unitArgument(unit: Term, position: number): number {
  if (isSmall(unit) && unit > 0) return unit;
  return PARTS_PER_SECOND.get(unit) ?? badArgument(position, "invalid time unit");
}

/** Rounds down. */
function convert(time: Term, from: number, to: number): Term {
  const [scaled, divisor] = [toBigInt(time) * BigInt(to), BigInt(from)];
  return integer(scaled / divisor - (scaled % divisor < 0n ? 1n : 0n));
}

const aheadUs = (): number => MACHINE.scheduler?.clockAheadUs() ?? 0;

export const monotonicUs = (): number => MONOTONIC_START_US + context().now() + aheadUs();
const systemUs = (): number => EPOCH_US + context().systemTimeUs() + aheadUs();

function clock(name: string, readUs: () => number): Functions {
  const read = (unit: Term): Term => convert(readUs(), MICROSECONDS, unitArgument(unit, 1));
  return { [`${name}/0`]: () => read("native"), [`${name}/1`]: read };
}

function timestamp(): Term {
  const us = systemUs();
  return [Math.floor(us / 1e12), Math.floor(us / MICROSECONDS) % 1e6, us % MICROSECONDS];
}

/** A module is compiled once for all nodes, so its body sees the one scheduler that a node has by default. */
const schedulers = (): Term => MACHINE.context?.schedulers ?? 1;

export const TIME_MODULES: readonly NativeModule[] = [
  {
    name: "erlang",
    functions: {
      ...clock("monotonic_time", monotonicUs),
      ...clock("system_time", systemUs),
      ...clock("time_offset", () => systemUs() - monotonicUs()),
      "timestamp/0": timestamp,
      "convert_time_unit/3": (time, from, to) =>
        convert(
          isInteger(time) ? time : badArgument(1, "not an integer"),
          unitArgument(from, 2),
          unitArgument(to, 3),
        ),
    },
  },
  {
    name: "os",
    functions: {
      ...clock("system_time", systemUs),
      ...clock("perf_counter", () => context().now()),
      "timestamp/0": timestamp,
    },
  },
  {
    name: "Elixir.System",
    functions: { "schedulers/0": schedulers, "schedulers_online/0": schedulers },
  },
];
