/** The leak test: cycles of starting and stopping a server, once correct and once with a planted slow leak. */

import type { Blocking, Context, Module } from "#beam/kernel/index.ts";
import { dynamicSupervisor, stopServer } from "#beam/otp/index.ts";
import { isFlagOn } from "#foundation/feature-flags/index.ts";
import { pidOf, startFixture } from "./fixtures.ts";
import { report, sleep } from "./result.ts";
import { slopeOf } from "./statistics.ts";

export const CLEAN_CYCLES = "Start and stop";
export const LEAKY_CYCLES = "Start and stop, with a planted leak";

const CYCLES = 24;
const CYCLE_US = 10_000;
/** Time for the platform's short-lived processes to end. */
const SETTLE_US = 600_000;
/** The planted leak forgets one stop in so many. */
const FORGETS_ONE_IN = 4;
/** Objects per cycle by which the slope may exceed the baseline's. */
const SLOPE_TOLERANCE = 0.1;
/** The fixed limit has to allow for the agents' own names, and so hides a slow leak. */
const GROWTH_MAX = 10;

type Workload = "idle" | "clean" | "leaky";

/** After each cycle, the processes of the whole node. Those that end by themselves soon after the last cycle are no leak. */
function* countsOver(ctx: Context, workload: Workload): Blocking<number[]> {
  const supervisor = pidOf(yield* dynamicSupervisor.startLink(ctx));
  const processes = [ctx.processes()];
  for (let cycle = 1; cycle <= CYCLES; cycle++) {
    if (workload !== "idle") {
      const pid = yield* startFixture(ctx, supervisor);
      const isForgotten = workload === "leaky" && cycle % FORGETS_ONE_IN === 0;
      if (!isForgotten) yield* dynamicSupervisor.terminateChild(ctx, supervisor, pid);
    }
    yield* sleep(CYCLE_US);
    processes.push(ctx.processes());
  }
  yield* sleep(SETTLE_US);
  const survivors = new Set(ctx.processes());
  yield* stopServer(ctx, supervisor);
  return processes.map((pids) => pids.filter((pid) => survivors.has(pid)).length);
}

function* leak(ctx: Context): Blocking<undefined> {
  const baselineSlope = isFlagOn(ctx, "leak_slopes") ? slopeOf(yield* countsOver(ctx, "idle")) : undefined;
  for (const [test, workload] of [
    [CLEAN_CYCLES, "clean"],
    [LEAKY_CYCLES, "leaky"],
  ] as const) {
    const counts = yield* countsOver(ctx, workload);
    const [growth, slope] = [(counts.at(-1) ?? 0) - (counts[0] ?? 0), slopeOf(counts)];
    const leaks = baselineSlope === undefined ? growth > GROWTH_MAX : slope - baselineSlope > SLOPE_TOLERANCE;
    const figures = baselineSlope === undefined ? { growth } : { growth, slope, baselineSlope };
    report(ctx, { test, verdict: leaks ? "failed" : "passed", figures });
  }
}

export const leakTests: Module = { name: "leak_tests", functions: { leak } };
