/** The node's clocks, in Erlang's time units. The native unit is the nanosecond. */

/**
 * A run begins at 2020-01-01T00:00:00Z, and the only time zone is UTC. Time comes from counting: a function call takes
 * {@value COST_NS.call} ns, a call to a server about 1 µs (10 µs more in the Playground and in a scenario), and a library function time in
 * proportion to its data. The size of a message or a mailbox costs nothing.
 *
 * @difference Tables and time
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { badArgument, context } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { COST_NS, chargeWork } from "../runtime/work.ts";
import { isInteger, isSmall } from "../terms/kinds.ts";
import { integer, toBigInt } from "../terms/numbers.ts";
import type { Functions, NativeModule } from "./native-module.ts";

/** A run begins at 2020-01-01T00:00:00Z, as it does in the exports. */
const EPOCH_US = 1_577_836_800_000_000;
/** The BEAM's monotonic clock starts here too, so code that takes 0 for "long ago" fails in the same way. */
const MONOTONIC_START_US = -576_460_751_000_000;
const MICROSECONDS = 1_000_000;
const NANOSECONDS = 1_000_000_000;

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
function convert(time: bigint, from: number, to: number): Term {
  const [scaled, divisor] = [time * BigInt(to), BigInt(from)];
  return integer(scaled / divisor - (scaled % divisor < 0n ? 1n : 0n));
}

/** The time at which a clock stands, without the work that is ahead of the node's events. */
type Clock = (ctx: Context) => number;

const monotonic: Clock = (ctx) => MONOTONIC_START_US + ctx.now();
const system: Clock = (ctx) => EPOCH_US + ctx.systemTimeUs();

/** Reads a clock after the caller's work so far. The parts are whole µs, and the ns beyond them. */
function readClock(clock: Clock): readonly [us: number, ns: number] {
  const ctx = context();
  // A module's body has a clock that stands still.
  if (MACHINE.context === undefined) return [clock(ctx), 0];
  chargeWork(ctx, COST_NS.clock);
  const leadUs = ctx.leadUs();
  const wholeUs = Math.floor(leadUs) + (MACHINE.scheduler?.clockAheadUs() ?? 0);
  return [clock(ctx) + wholeUs, Math.floor((leadUs % 1) * 1000)];
}

export const monotonicUs = (): number => readClock(monotonic)[0];

function readers(name: string, readNs: () => bigint): Functions {
  const read = (unit: Term): Term => convert(readNs(), NANOSECONDS, unitArgument(unit, 1));
  return { [`${name}/0`]: () => read("native"), [`${name}/1`]: read };
}

const clock = (name: string, source: Clock): Functions =>
  readers(name, () => {
    const [us, ns] = readClock(source);
    return 1000n * BigInt(us) + BigInt(ns);
  });

function timestamp(): Term {
  const [us] = readClock(system);
  return [Math.floor(us / 1e12), Math.floor(us / MICROSECONDS) % 1e6, us % MICROSECONDS];
}

/** Of a script's node, as of the Playground's. A module is compiled once for all nodes, so its body sees these too. */
export const SCRIPT_SCHEDULERS = 4;

const schedulers = (): Term => MACHINE.context?.schedulers ?? SCRIPT_SCHEDULERS;

export const TIME_MODULES: readonly NativeModule[] = [
  {
    name: "erlang",
    functions: {
      ...clock("monotonic_time", monotonic),
      ...clock("system_time", system),
      ...readers("time_offset", () => 1000n * BigInt(system(context()) - monotonic(context()))),
      "timestamp/0": timestamp,
      "convert_time_unit/3": (time, from, to) =>
        convert(
          isInteger(time) ? toBigInt(time) : badArgument(1, "not an integer"),
          unitArgument(from, 2),
          unitArgument(to, 3),
        ),
    },
  },
  {
    name: "os",
    functions: {
      ...clock("system_time", system),
      ...clock("perf_counter", (ctx) => ctx.now()),
      "timestamp/0": timestamp,
    },
  },
  {
    name: "Elixir.System",
    functions: { "schedulers/0": schedulers, "schedulers_online/0": schedulers },
  },
];
