/** Arguments and options of the Elixir modules, called as a library. The errors are those of Elixir 1.14. */
import { describe, expect, test } from "vitest";
import { otpWorld } from "#testing/testkit/otp-world.ts";
import { type Context, isBlocking, type Mfa, type Pid, Raise, type Term } from "../kernel/index.ts";
import {
  agent,
  dynamicSupervisor,
  matchEntries,
  putMeta,
  registeredKeys,
  registerKey,
  selectEntries,
  startRegistry,
  taskAsync,
  taskAwaitMany,
  taskShutdown,
  taskStream,
  taskSupervisor,
  taskYield,
  taskYieldMany,
} from "./index.ts";

const ONE: Mfa = ["jobs", "one", []];
const jobs = { name: "jobs", functions: { one: () => 1 } };

/** What a call returns, or `["raised", tag]`. */
function outcome(act: (ctx: Context) => unknown): Term {
  return otpWorld([jobs as never]).perform(function* (ctx) {
    ctx.trapExit(true);
    yield* startRegistry(ctx, { name: "reg", keys: "unique" });
    yield* taskSupervisor.startLink(ctx, { name: "tasks" });
    yield* dynamicSupervisor.startLink(ctx, { name: "dyn" });
    registerKey(ctx, "reg", "k", 1);
    try {
      const result = act(ctx);
      return (isBlocking(result) ? yield* result : result) as Term;
    } catch (raised) {
      if (!(raised instanceof Raise)) throw raised;
      return ["raised", Array.isArray(raised.reason) ? raised.reason[0] : raised.reason];
    }
  });
}

describe("invalid arguments", () => {
  test.each([0, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY, "2"])(
    "a stream with concurrency %s",
    (value) => {
      const options = { maxConcurrency: value as number };
      expect(outcome((ctx) => taskStream(ctx, "tasks", [{ work: ONE }], options))).toEqual([
        "raised",
        "argument_error",
      ]);
    },
  );

  test.each([-1, Number.NaN, "5"] as number[])("a timeout of %s", (us) => {
    const calls: readonly ((ctx: Context) => unknown)[] = [
      (ctx) => taskYield(ctx, taskAsync(ctx, ONE), us),
      (ctx) => taskShutdown(ctx, taskAsync(ctx, ONE), us),
      (ctx) => taskAwaitMany(ctx, [], us),
      (ctx) => taskYieldMany(ctx, [], us),
      (ctx) => agent.get(ctx, "nobody", ONE, us),
    ];
    for (const call of calls) expect(outcome(call)).toEqual(["raised", "function_clause"]);
  });

  test.each<[string, string, (ctx: Context) => unknown]>([
    ["a number as a name", "argument_error", (ctx) => agent.start(ctx, ONE, { name: 1 as never })],
    [
      "a number as a listener",
      "argument_error",
      (ctx) => startRegistry(ctx, { name: "r", keys: "unique", listeners: [1 as never] }),
    ],
    ["a number as a child", "argument_error", (ctx) => dynamicSupervisor.startChild(ctx, "dyn", 1 as never)],
    [
      "an id in place of a pid",
      "function_clause",
      (ctx) => dynamicSupervisor.terminateChild(ctx, "dyn", "a" as never),
    ],
    ["the keys of a name", "function_clause", (ctx) => registeredKeys(ctx, "reg", "a" as never)],
    ["a map as a meta key", "function_clause", (ctx) => putMeta(ctx, "reg", {}, 1)],
    ["work that is no MFA", "function_clause", (ctx) => taskAsync(ctx, "one" as never)],
    [
      "a list function in a guard",
      "badarg",
      (ctx) => matchEntries(ctx, "reg", "k", { pattern: "$1", guards: [["is_list", "$1"]] }),
    ],
  ])("%s raises %s", (_what, reason, call) => {
    expect(outcome(call)).toEqual(["raised", reason]);
  });

  test.each([
    [{ extraArguments: "a" }, ["invalid_extra_arguments", "a"]],
    [{ strategy: "one_for_all" }, ["invalid_strategy", "one_for_all"]],
  ])("a dynamic supervisor does not start with %j", (options, reason) => {
    expect(outcome((ctx) => dynamicSupervisor.startLink(ctx, options as never))).toEqual([
      "error",
      ["supervisor_data", reason],
    ]);
  });
});

test("a supervised task may have a shutdown of 0", () => {
  expect(outcome((ctx) => taskSupervisor.startChild(ctx, "tasks", ONE, { shutdown: 0 }))).toEqual([
    "ok",
    expect.anything(),
  ]);
});

test("select fills in the variables of a record", () => {
  const body = { key: "$1", value: ["+", "$3", 1], mine: ["==", "$2", ["self"]] };
  expect(outcome((ctx) => selectEntries(ctx, "reg", [[["$1", "$2", "$3"], [], [body]]]))).toEqual([
    { key: "k", value: 2, mine: true },
  ]);
});

test("extra arguments come before a child's own, once, on start and on restart", () => {
  const world = otpWorld([]);
  const started = world.perform(function* (ctx) {
    yield* dynamicSupervisor.startLink(ctx, { name: "dyn", extraArguments: ["worker"] });
    return yield* dynamicSupervisor.startChild(ctx, "dyn", {
      id: "a",
      start: ["gen_server", "start_link", [{ id: "a" }]],
    });
  }) as readonly ["ok", Pid];
  world.perform((ctx) => ctx.exit(started[1], "kill") as undefined);
  expect(world.told("init")).toEqual(["a", "a"]);
  // A restart must leave the supervisor its extra arguments.
  world.perform((ctx) =>
    dynamicSupervisor.startChild(ctx, "dyn", { id: "b", start: ["gen_server", "start_link", [{ id: "b" }]] }),
  );
  expect(world.told("init")).toEqual(["a", "a", "b"]);
});
