/** Benchmarks of supervisors: restarts one at a time and of a whole group, children by id, and the start and shutdown of a hundred thousand children. */

import {
  type Blocking,
  type Context,
  enterLoop,
  isTagged,
  type Module,
  type Pid,
  receive,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  defineServer,
  defineSupervisor,
  type Strategy,
  started,
  supervisor,
} from "#beam/otp/index.ts";
import { type BenchCase, MAIN, type PreparedCase, preparedWorld } from "./case.ts";

const FEW = 100;
const MANY = 10_000;
/** Kills per turn, limited to bound the syscall results that are kept for replay. */
const KILLS_PER_TURN = 100;
/** Longer than the supervisor's period, so that its list of recent restarts stays as short as in a calm system. */
const REST_US = 2_000_000;

const child = defineServer<null>("child", {
  init(ctx: Context, owner: Pid) {
    ctx.send(owner, ["up", ctx.self]);
    return started(null);
  },
});

function specOf(id: number, owner: Pid): ChildSpec {
  return { id, start: ["gen_server", "start_link", ["child", owner]], shutdown: "brutal_kill" };
}

const pen = defineSupervisor(
  "pen",
  (_ctx, [count, owner, strategy = "one_for_one"]: readonly [number, Pid, Strategy?]) => {
    const children = Array.from({ length: count }, (_, id) => specOf(id, owner));
    return ["ok", [{ strategy, intensity: 100_000_000, period: 1 }, children]];
  },
);

const isUp = (message: Term): boolean => isTagged(message, "up");

function* nextUp(): Blocking<Pid> {
  return ((yield* receive(isUp)) as readonly Term[])[1] as Pid;
}

type Kills = readonly [at: number, left: number, restUs: number];

/** Kills children in turn, waiting for each replacement. It can pause after each round. */
const killer: Module = {
  name: "killer",
  functions: {
    *[MAIN](ctx: Context, children: number, kills: number, restUs: number): Blocking<unknown> {
      yield* supervisor.startLink(ctx, "pen", [children, ctx.self]);
      const pids: Pid[] = [];
      for (let i = 0; i < children; i++) pids.push(yield* nextUp());
      yield* receive((message) => message === "go");
      return { become: ["killer", "kill", [pids, [0, kills, restUs]]] as const };
    },
    *kill(ctx: Context, pids: readonly Pid[], [at, left, restUs]: Kills): Blocking<unknown> {
      const round = Math.min(left, KILLS_PER_TURN);
      const next = pids.slice();
      for (let i = at; i < at + round; i++) {
        ctx.exit(pids[i] as Pid, "kill");
        next[i] = yield* nextUp();
      }
      // Do not exit: that would shut down the supervisor and its children, which another case measures.
      if (left === round) yield* receive((message) => message === "never");
      if (restUs > 0) yield* receiveWithin(restUs);
      const nextAt = (at + round) % pids.length;
      return { become: ["killer", "kill", [next, [nextAt, left - round, restUs]]] as const };
    },
  },
};

function restartWorld(children: number, kills: number, restUs: number): PreparedCase {
  const args = [children, kills, restUs];
  return preparedWorld({ modules: [killer, pen, child], args, operations: kills });
}

export const restarts: BenchCase = {
  id: "restarts",
  title: "Restarts under a supervisor of 100 children, one at a time",
  unit: "restarts",
  size: 20_000,
  quickSize: 2_000,
  prepare: (size) => restartWorld(FEW, size, REST_US),
};

export const restartsMany: BenchCase = {
  id: "restarts_10k",
  title: "Restarts of 10,000 children, one at a time and all within a second",
  unit: "restarts",
  size: MANY,
  quickSize: 1_000,
  prepare: (size) => restartWorld(size, size, 0),
  population: { of: "processes", max: 100_000, prepare: (size) => restartWorld(size, size, 0) },
};

/** Kills the first child of a one_for_all supervisor. */
const saboteur: Module = {
  name: "saboteur",
  functions: {
    *[MAIN](ctx: Context, count: number): Blocking<unknown> {
      const to = ctx.spawn(["roll", "start", []]);
      const [, sup] = yield* supervisor.startLink(ctx, "pen", [count, to, "one_for_all"]);
      const children = yield* supervisor.whichChildren(ctx, sup as Pid);
      yield* receive((message) => message === "go");
      ctx.exit(children.at(-1)?.[1] as Pid, "kill");
      return enterLoop("roll", 0);
    },
  },
};

const groupWorld = (size: number): PreparedCase =>
  preparedWorld({ modules: [saboteur, pen, child, dirtyProcesses], args: [size], operations: size });

export const restartsAll: BenchCase = {
  id: "restarts_all",
  title: "Restart of all 10,000 children under one_for_all",
  unit: "children",
  size: MANY,
  quickSize: 1_000,
  prepare: groupWorld,
  population: { of: "processes", max: 100_000, prepare: groupWorld },
};

/** Adds children to a supervisor one by one, then stops and deletes each. */
const tinkerer: Module = {
  name: "tinkerer",
  functions: {
    *[MAIN](ctx: Context, count: number): Blocking<unknown> {
      const to = ctx.spawn(["roll", "start", []]);
      const sup = (yield* supervisor.startLink(ctx, "pen", [0, to]))[1] as Pid;
      yield* receive((message) => message === "go");
      for (let id = 0; id < count; id++) yield* supervisor.startChild(ctx, sup, specOf(id, to));
      for (let id = 0; id < count; id++) {
        yield* supervisor.terminateChild(ctx, sup, id);
        yield* supervisor.deleteChild(ctx, sup, id);
      }
      return enterLoop("roll", 0);
    },
  },
};

const byIdWorld = (size: number): PreparedCase =>
  preparedWorld({ modules: [tinkerer, pen, child, dirtyProcesses], args: [size], operations: size });

export const supervisedById: BenchCase = {
  id: "supervised_by_id",
  title: "start_child, terminate_child and delete_child of 10,000 children",
  unit: "children",
  size: MANY,
  quickSize: 1_000,
  prepare: byIdWorld,
  population: { of: "processes", max: 100_000, prepare: byIdWorld },
};

/** Counts the children that have started. */
const dirtyProcesses: Module = {
  name: "roll",
  functions: { start: () => enterLoop("roll", 0) },
  loop: { name: "roll", handle: (_ctx: Context, count: number) => count + 1 },
};

/** Starts a supervisor and its children on `go`, or starts them beforehand and shuts them down on `go`. */
const owner: Module = {
  name: "owner",
  functions: {
    *[MAIN](ctx: Context, task: string, count: number): Blocking<undefined> {
      const to = ctx.spawn(["roll", "start", []]);
      ctx.trapExit(true);
      if (task === "start") yield* receive((message) => message === "go");
      const result = yield* supervisor.startLink(ctx, "pen", [count, to]);
      yield* receive((message) => message === (task === "start" ? "never" : "go"));
      ctx.exit(result[1] as Pid, "shutdown");
      yield* receive((message) => isTagged(message, "EXIT"));
      return undefined;
    },
  },
};

function supervisedCase(task: "start" | "stop", title: string): BenchCase {
  const prepare = (size: number): PreparedCase =>
    preparedWorld({ modules: [owner, pen, child, dirtyProcesses], args: [task, size], operations: size });
  return {
    id: `supervised_${task}`,
    title,
    unit: "children",
    size: 100_000,
    quickSize: 10_000,
    prepare,
    population: { of: "processes", prepare },
  };
}

export const supervisedStart = supervisedCase("start", "Start a supervisor with 100,000 children");
export const supervisedStop = supervisedCase("stop", "Shut a supervisor with 100,000 children down");
