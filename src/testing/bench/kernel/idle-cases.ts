/** Benchmarks of the cost of idle processes: handlers, gen_servers and blocked generators. */

import {
  type Blocking,
  type Context,
  enterLoop,
  type Module,
  receive,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, start, started } from "#beam/otp/index.ts";
import { type BenchCase, MAIN, type PreparedCase, preparedWorld } from "./case.ts";

const MILLION = 1_000_000;
const BIRTHS_PER_TURN = 1_000;
/** Lower, because each start adds a syscall result that is kept for replay until the next turn. */
const STARTS_PER_TURN = 50;

/** An idle loop process. */
const idler: Module = {
  name: "idler",
  functions: {
    start: () => enterLoop("idler", null),
    *wait(): Blocking<undefined> {
      yield* receive();
      return undefined;
    },
  },
  loop: { name: "idler", handle: (_ctx: Context, state: Term) => state },
};

const idleServer = defineServer<null>("idle_server", { init: () => started(null) });

const spawner: Module = {
  name: "spawner",
  functions: {
    *[MAIN](_ctx: Context, task: string, count: number) {
      yield* receive();
      return { become: ["spawner", task, [count]] as const };
    },
    handlers(ctx: Context, left: number) {
      const round = Math.min(left, BIRTHS_PER_TURN);
      for (let i = 0; i < round; i++) ctx.spawn(["idler", "start", []]);
      return left > round ? { become: ["spawner", "handlers", [left - round]] as const } : undefined;
    },
    generators(ctx: Context, left: number) {
      const round = Math.min(left, BIRTHS_PER_TURN);
      for (let i = 0; i < round; i++) ctx.spawn(["idler", "wait", []]);
      return left > round ? { become: ["spawner", "generators", [left - round]] as const } : undefined;
    },
    *servers(ctx: Context, left: number) {
      const round = Math.min(left, STARTS_PER_TURN);
      for (let i = 0; i < round; i++) yield* start(ctx, "idle_server", null);
      return left > round ? { become: ["spawner", "servers", [left - round]] as const } : undefined;
    },
  },
};

function idleWorld(task: "handlers" | "generators" | "servers", count: number): PreparedCase {
  return preparedWorld({ modules: [spawner, idler, idleServer], args: [task, count], operations: count });
}

function idleCase(task: "handlers" | "generators" | "servers", title: string): BenchCase {
  const prepare = (count: number): PreparedCase => idleWorld(task, count);
  return {
    id: `idle_${task}_1m`,
    title,
    unit: "processes",
    size: MILLION,
    quickSize: 20_000,
    prepare,
    leavesProcesses: true,
    population: { of: "processes", prepare },
  };
}

export const idleHandlers = idleCase("handlers", "Spawn 1,000,000 idle processes that handle messages");
export const idleServers = idleCase("servers", "Start 1,000,000 idle gen_servers, each start answered");
export const idleGenerators = idleCase("generators", "Spawn 1,000,000 processes that wait in a receive");
