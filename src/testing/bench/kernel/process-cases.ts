/** Benchmarks of process spawn and exit. */

import { type Context, enterLoop, type Module, type Pid, receive, type Term } from "#beam/kernel/index.ts";
import { type BenchCase, MAIN, type PreparedCase, preparedWorld } from "./case.ts";

/** Spawns per turn, limited because the BEAM also lets other processes run in between. */
const BIRTHS_PER_TURN = 100;

/** Counts the messages that it receives. */
const counter: Module = {
  name: "counter",
  functions: { start: () => enterLoop("counter", 0) },
  loop: { name: "counter", handle: (_ctx: Context, count: number) => count + 1 },
};

/** Spawns processes that send one message to the counter and exit. */
const mayfly: Module = {
  name: "mayfly",
  functions: {
    *[MAIN](ctx: Context, count: number) {
      const to = ctx.spawn(["counter", "start", []]);
      yield* receive();
      return { become: ["mayfly", "spawn", [to, count]] as const };
    },
    spawn(ctx: Context, to: Pid, left: number) {
      const round = Math.min(left, BIRTHS_PER_TURN);
      for (let i = 0; i < round; i++) ctx.spawn(["mayfly", "live", [to]]);
      return left > round ? { become: ["mayfly", "spawn", [to, left - round]] as const } : undefined;
    },
    live: (ctx: Context, to: Pid) => ctx.send(to, "done"),
  },
};

const spawnExitWorld = (size: number): PreparedCase =>
  preparedWorld({ modules: [mayfly, counter], args: [size], operations: size });

export const spawnExit: BenchCase = {
  id: "spawn_exit",
  title: "Spawn and exit, another process collects",
  unit: "processes",
  size: 100_000,
  quickSize: 10_000,
  prepare: spawnExitWorld,
  population: { of: "processes", prepare: spawnExitWorld },
};

/** Repeatedly spawns a process that exits at once, and waits for its DOWN. */
const midwife: Module = {
  name: "midwife",
  functions: {
    [MAIN]: (_ctx: Context, count: number) => enterLoop("midwife", count),
    end: () => undefined,
  },
  loop: {
    name: "midwife",
    handle(ctx: Context, left: number): Term {
      if (left > 0) ctx.spawnMonitor(["midwife", "end", []]);
      return left - 1;
    },
  },
};

const midwifeWorld = (size: number, isTraced: boolean): PreparedCase =>
  preparedWorld({ modules: [midwife], args: [size], operations: size, isTraced });

export const spawnMonitorDown: BenchCase = {
  id: "spawn_monitor_down",
  title: "Spawn, monitor, wait for DOWN, one at a time",
  unit: "processes",
  size: 200_000,
  quickSize: 20_000,
  prepare: (size) => midwifeWorld(size, true),
};

export const spawnMonitorDownUntraced: BenchCase = {
  ...spawnMonitorDown,
  id: "spawn_monitor_down_untraced",
  title: "Spawn, monitor, wait for DOWN, payloads not kept by the trace",
  prepare: (size) => midwifeWorld(size, false),
};
