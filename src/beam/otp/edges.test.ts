// Cases that the corpus omits: invalid times, remote processes, failures of `sys`. All observed on OTP 25 and Elixir 1.14.

import { describe, expect, test } from "vitest";
import { actor } from "#testing/testkit/manual/actor.ts";
import { pause, play, role, tell } from "#testing/testkit/manual/play.ts";
import {
  type Blocking,
  type Context,
  exit,
  isBlocking,
  isTagged,
  Pid,
  Raise,
  raiseThrow,
  receiveWithin,
  STACK,
  type Term,
} from "../kernel/index.ts";
import {
  call,
  defineStatem,
  genStatem,
  start,
  stopServer,
  sys,
  type Task,
  taskAsync,
  taskAwait,
  taskAwaitMany,
  taskIgnore,
  taskShutdown,
  taskYield,
  taskYieldMany,
  tryCall,
  waitResponse,
} from "./index.ts";

const machine = defineStatem("machine", {
  callbackMode: "handle_event_function",
  init: () => ["ok", "a", 1],
  handleEvent: () => "keep_state_and_data",
});

type Effect = (ctx: Context) => unknown;

/** The class and reason that `effect` raises in a process that traps exits, with a server named `s` running. */
function raised(effect: Effect): Term {
  function* main(ctx: Context): Blocking<void> {
    ctx.trapExit(true);
    yield* start(ctx, "actor", null, { name: "s" });
    try {
      const result = effect(ctx);
      if (isBlocking(result)) yield* result;
      tell(ctx, "nothing");
    } catch (caught) {
      if (!(caught instanceof Raise)) throw caught;
      tell(ctx, [caught.class, caught.reason]);
    }
  }
  const roles = { main, lost: () => exit("noconnection"), throws: () => raiseThrow("x"), five: () => 5 };
  return play(roles, { modules: [actor, machine] }).told.findLast((one) => !isTagged(one, "init"));
}

describe("a time below zero is an error of the process, and the run goes on", () => {
  test.each<[string, string, Effect]>([
    ["send_after", "badarg", (ctx) => ctx.sendAfter(-1, ctx.self, "x")],
    ["start_timer", "badarg", (ctx) => ctx.startTimer(-1, ctx.self, "x")],
    ["receive", "timeout_value", () => receiveWithin(-1)],
    ["start", "timeout_value", (ctx) => start(ctx, "actor", null, { timeoutUs: -1 })],
    ["stop", "function_clause", (ctx) => stopServer(ctx, "s", "normal", -1)],
    ["gen:call", "function_clause", (ctx) => tryCall(ctx, "s", "x", -1)],
    ["wait_response", "badarg", (ctx) => waitResponse(ctx, ctx.makeRef(), -1)],
  ])("%s: %s", (_name, reason, effect) => expect(raised(effect)).toEqual(["error", reason]));

  test("call: an exit that names the call", () => {
    const named = ["gen_server", "call", ["s", "x", -1]];
    expect(raised((ctx) => call(ctx, "s", "x", -1))).toEqual(["exit", [["function_clause", STACK], named]]);
  });
});

describe("other nodes", () => {
  const far = new Pid(1, 1, 0);

  test.each<[string, Effect]>([
    ["is_process_alive", (ctx) => ctx.isAlive(far)],
    ["send_after", (ctx) => ctx.sendAfter(1, far, "x")],
    ["register", (ctx) => ctx.register("far", far)],
  ])("%s takes only local processes", (_name, effect) => expect(raised(effect)).toEqual(["error", "badarg"]));

  test("stop without a connection exits with nodedown", () => {
    const named = ["sys", "terminate", [far, "normal", "infinity"]];
    expect(raised((ctx) => stopServer(ctx, far))).toEqual(["exit", [["nodedown", "n2"], named]]);
  });

  test.each<[string, (ctx: Context, task: Task) => Blocking<unknown>]>([
    ["await", taskAwait],
    ["yield", taskYield],
    ["ignore", taskIgnore],
    ["shutdown", taskShutdown],
    ["await_many", (ctx, task) => taskAwaitMany(ctx, [task])],
    ["yield_many", (ctx, task) => taskYieldMany(ctx, [task])],
  ])("Task.%s exits with nodedown when the connection is lost: the task may still run", (name, ask) => {
    const outcome = raised(function* (ctx) {
      const task = taskAsync(ctx, role("lost"));
      yield* pause(10);
      yield* ask(ctx, task);
    });
    const named = ["task", name, expect.anything()];
    expect(outcome).toEqual(["exit", [["nodedown", "n1"], named]]);
  });
});

describe("sys", () => {
  test("a failed replacement names the callback, the class and the reason", () => {
    const failed = ["callback_failed", ["gen_server", "system_replace_state"], ["throw", "x"]];
    expect(raised((ctx) => sys.replaceState(ctx, "s", role("throws")))).toEqual(["error", failed]);
  });

  test("an exit names the timeout when one was given", () => {
    const noproc = (...args: Term[]) => ["exit", ["noproc", ["sys", "get_state", args]]];
    expect(raised((ctx) => sys.getState(ctx, "nobody"))).toEqual(noproc("nobody"));
    expect(raised((ctx) => sys.getState(ctx, "nobody", 10))).toEqual(noproc("nobody", 10));
  });

  test("a state that is no pair ends the gen_statem, not the run (here at once; OTP takes it)", () => {
    const outcome = raised(function* (ctx) {
      yield* genStatem.start(ctx, "machine", null, { name: "m" });
      yield* sys.replaceState(ctx, "m", role("five"));
      yield* genStatem.call(ctx, "m", "x");
    });
    expect(outcome).toEqual(["exit", ["noproc", expect.anything()]]);
  });
});
