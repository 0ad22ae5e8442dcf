import { describe, expect, test } from "vitest";
import { otpWorld } from "#testing/testkit/otp-world.ts";
import {
  type Blocking,
  type Context,
  error,
  type Pid,
  Raise,
  type Ref,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "../../kernel/index.ts";
import {
  defineStatem,
  defineSupervisor,
  genStatem,
  keepState,
  keepStateAndData,
  nextState,
  receiveResponse,
  sendRequest,
  startedIn,
  statemStateOf,
  stopAndReply,
  supervisor,
  sys,
} from "../index.ts";
import type { StatemResult } from "./statem-results.ts";

const CODE = [1, 2, 3];

type Entered = { readonly digits: readonly number[] };

/** A door that opens for a code and locks itself again: the example of OTP's design principles. */
const door = defineStatem<string, Entered>("door", {
  callbackMode: ["state_functions", "state_enter"],
  init: (_ctx, _args: Term) => startedIn("locked", { digits: [] }),
  states: {
    locked(ctx, type, content: number, { digits }) {
      if (type === "enter") {
        ctx.emit("lock", null);
        return keepState({ digits: [] });
      }
      if (type === "state_timeout") return keepState({ digits: [] });
      if (type !== "cast") return keepStateAndData(["postpone"]);
      const entered = [...digits, content];
      if (entered.join() === CODE.join()) return nextState("open", { digits: [] });
      return keepState({ digits: entered }, [["state_timeout", 30_000_000, "forget"]]);
    },
    open(ctx, type, _content, data) {
      if (type === "enter") {
        ctx.emit("unlock", null);
        return keepState(data, [["state_timeout", 10_000_000, "lock"]]);
      }
      if (type === "state_timeout") return nextState("locked", data);
      if (Array.isArray(type) && type[0] === "call") return keepState(data, [["reply", type[1], "come in"]]);
      return keepStateAndData(["postpone"]);
    },
  },
});

/** A machine with a single event handler, scripted by its messages. */
const desk = defineStatem<readonly [string, number], number>("desk", {
  callbackMode: "handle_event_function",
  init(ctx, args: Term) {
    ctx.trapExit(true);
    return (args ?? startedIn(["idle", 0], 0)) as never;
  },
  *handleEvent(
    ctx,
    type,
    content: Term,
    state,
    count,
  ): Blocking<StatemResult<readonly [string, number], number>> {
    const from = Array.isArray(type) && type[0] === "call" ? type[1] : undefined;
    if (from === undefined) return content === "crash" ? ["stop", "crash"] : "keep_state_and_data";
    if (content === "count") return keepState(count + 1, [["reply", from, count]]);
    if (content === "ask the door") {
      const answer = yield* genStatem.call(ctx, "door", "hello");
      const next = [state[0], state[1] + 1] as const;
      return nextState<readonly [string, number], number>(next, count, [["reply", from, answer]]);
    }
    if (content === "bye") return stopAndReply("bye", [["reply", from, "see you"]], count);
    return "keep_state_and_data";
  },
});

const world = () => otpWorld([door, desk]);

describe("a machine at work", () => {
  test("a call that comes while the door is locked is answered once it is open", () => {
    const { perform, run, told, node } = world();
    perform((ctx) => genStatem.startLink(ctx, "door", null, { name: "door" }));
    expect(told("lock")).toHaveLength(1);
    perform(function* (ctx) {
      ctx.emit("answer", yield* genStatem.call(ctx, "door", "hello"));
      return null;
    });
    const press = (digit: number) => perform((ctx) => genStatem.cast(ctx, "door", digit) as undefined);
    for (const digit of CODE) press(digit);
    expect(told("unlock")).toHaveLength(1);
    expect(told("answer")).toEqual(["come in"]);
    run(node.nowUs + 10_000_000);
    expect(told("lock")).toHaveLength(2);
  });

  test("digits are forgotten when nobody goes on", () => {
    const { perform, run, told, node } = world();
    perform((ctx) => genStatem.startLink(ctx, "door", null, { name: "door" }));
    const press = (digit: number) => perform((ctx) => genStatem.cast(ctx, "door", digit) as undefined);
    press(1);
    press(2);
    run(node.nowUs + 30_000_000);
    press(3);
    expect(told("unlock")).toEqual([]);
  });

  test("a callback may wait for another machine, and observers see module, state and data", () => {
    const { perform, node } = world();
    perform((ctx) => genStatem.startLink(ctx, "door", null, { name: "door" }));
    perform((ctx) => genStatem.startLink(ctx, "desk", null, { name: "desk" }));
    for (const digit of CODE) perform((ctx) => genStatem.cast(ctx, "door", digit) as undefined);
    expect(perform((ctx) => genStatem.call(ctx, "desk", "ask the door"))).toBe("come in");
    const seen = node.processes().flatMap((process) => statemStateOf(process) ?? []);
    expect(seen).toMatchObject([
      { module: "door", state: "open", data: { digits: [] }, timeouts: [{ type: "state_timeout" }] },
      { module: "desk", state: ["idle", 1], data: 0, postponed: [] },
    ]);
  });
});

describe("starting", () => {
  const started = (args: Term) =>
    world().perform(function* (ctx) {
      ctx.trapExit(true);
      return yield* genStatem.startLink(ctx, "desk", args, { name: "desk" });
    });

  /** Observed on OTP 25: unlike with a gen_server, a failed start returns the bare reason. */
  test.each([
    [
      ["stop", "why"],
      ["error", "why"],
    ],
    ["ignore", "ignore"],
    [
      ["okay", 1],
      ["error", ["bad_return_from_init", ["okay", 1]]],
    ],
  ] as const)("init that returns %j: %j", (said, result) => {
    expect(started(said)).toEqual(result);
  });

  test("init that crashes, and the name that is free again", () => {
    const failing = defineStatem<string, null>("failing", {
      callbackMode: "handle_event_function",
      init: () => error("boom"),
      handleEvent: () => "keep_state_and_data",
    });
    const { perform } = otpWorld([failing, desk]);
    const results = perform(function* (ctx) {
      ctx.trapExit(true);
      const first = yield* genStatem.startLink(ctx, "failing", null, { name: "n" });
      const second = yield* genStatem.startLink(ctx, "desk", null, { name: "n" });
      const third = yield* genStatem.startLink(ctx, "desk", null, { name: "n" });
      return [first, second, third];
    }) as readonly (readonly Term[])[];
    const pid = results[1]?.[1] as Pid;
    expect(results).toEqual([
      ["error", "boom"],
      ["ok", pid],
      ["error", ["already_started", pid]],
    ]);
  });

  test("start_monitor answers pid and monitor", () => {
    const { perform } = world();
    const [ok, [pid, ref]] = perform((ctx) =>
      genStatem.startMonitor(ctx, "desk", null),
    ) as unknown as readonly [string, readonly [Pid, Ref]];
    expect([ok, typeof pid, typeof ref]).toEqual(["ok", "object", "object"]);
  });

  test("a supervisor starts and restarts it by MFA", () => {
    const top = defineSupervisor("top", () => [
      "ok",
      [
        { intensity: 3 },
        [{ id: "desk", start: ["gen_statem", "start_link", ["desk", null, { name: "desk" }]] }],
      ],
    ]);
    const { perform, told } = otpWorld([top, desk]);
    perform((ctx) => supervisor.startLink(ctx, "top", null));
    expect(perform((ctx) => genStatem.call(ctx, "desk", "count"))).toBe(0);
    perform((ctx) => genStatem.cast(ctx, "desk", "crash") as undefined);
    expect(told("otp.child_restarted")).toMatchObject([{ id: "desk", reason: "crash" }]);
    expect(perform((ctx) => genStatem.call(ctx, "desk", "count"))).toBe(0);
  });
});

describe("asking", () => {
  /** Calls the desk and returns the reply or the exit reason. */
  const asked = (request: Term, timeoutUs?: number, name = "desk") => {
    const { perform, run, told, node } = world();
    perform((ctx) => genStatem.start(ctx, "desk", null, { name: "desk" }));
    perform(function* (ctx) {
      try {
        ctx.emit("outcome", ["answer", yield* genStatem.call(ctx, name, request, timeoutUs)]);
      } catch (raised) {
        if (!(raised instanceof Raise)) throw raised;
        ctx.emit("outcome", [raised.class, raised.reason]);
      }
      return null;
    });
    run(node.nowUs + 1000);
    return told("outcome")[0];
  };

  test("a call waits for ever unless told otherwise, and exits with OTP's words", () => {
    const call = (...args: readonly Term[]) => ["gen_statem", "call", args];
    expect(asked("count")).toEqual(["answer", 0]);
    expect(asked("silence")).toBeUndefined();
    expect(asked("silence", 10)).toEqual(["exit", ["timeout", call("desk", "silence", 10)]]);
    expect(asked("hi", undefined, "nobody")).toEqual(["exit", ["noproc", call("nobody", "hi", "infinity")]]);
    expect(asked("bye")).toEqual(["answer", "see you"]);
  });

  test("an answer that comes too late is dropped", () => {
    const slow = defineStatem<string, null>("slow", {
      callbackMode: "handle_event_function",
      init: () => startedIn("s", null),
      handleEvent: (_ctx, type, content: Term) =>
        Array.isArray(type) && type[0] === "call"
          ? keepStateAndData([[["timeout", "t"], 100, type[1]]])
          : keepStateAndData([["reply", content as never, "late"]]),
    });
    const { perform, run, told, node } = otpWorld([slow]);
    perform((ctx) => genStatem.startLink(ctx, "slow", null, { name: "slow" }));
    perform(function* (ctx) {
      const answer = yield* genStatem.tryCall(ctx, "slow", "q", 50);
      ctx.emit("first", answer.ok);
      const later = yield* receiveWithin(500, () => true);
      ctx.emit("later", later === TIMEOUT ? "nothing" : (later as Term));
      return null;
    });
    run(node.nowUs + 1000);
    expect([told("first"), told("later")]).toEqual([[false], ["nothing"]]);
  });

  test("requests without waiting, replies to many, and stop work as with a gen_server", () => {
    const { perform } = world();
    const result = perform(function* (ctx) {
      yield* genStatem.start(ctx, "desk", null, { name: "desk" });
      const request = sendRequest(ctx, "desk", "count");
      const response = yield* receiveResponse(ctx, request, 100);
      const mine = [ctx.self, ctx.alias()] as const;
      genStatem.replies(ctx, [["reply", mine, "to myself"]]);
      const reply = yield* receiveWithin(0, () => true);
      return [response, (reply as readonly Term[])[1], yield* genStatem.stop(ctx, "desk")];
    });
    expect(result).toEqual([["reply", 0], "to myself", "ok"]);
  });

  test("sys sees state and data together, and replaces both", () => {
    const change = {
      name: "change",
      functions: { up: ((_ctx: Context, [s, n]: [Term, number]) => [s, n + 5]) as never },
    };
    const { perform } = otpWorld([desk, change]);
    const result = perform(function* (ctx) {
      yield* genStatem.start(ctx, "desk", null, { name: "desk" });
      const before = yield* sys.getState(ctx, "desk");
      yield* sys.replaceState(ctx, "desk", ["change", "up", []]);
      return [before, yield* genStatem.call(ctx, "desk", "count")];
    });
    expect(result).toEqual([[["idle", 0], 0], 5]);
  });
});

test("a timeout that is set again while it is due for zero is replaced (OTP 25 loses it)", () => {
  const twice = defineStatem<string, null>("twice", {
    callbackMode: "handle_event_function",
    init: () =>
      startedIn("s", null, [
        ["state_timeout", 0, "zero"],
        ["next_event", "internal", "again"],
      ]),
    handleEvent(ctx, type, content: Term) {
      ctx.emit("event", [type as Term, content]);
      return content === "again" ? keepStateAndData([["state_timeout", 50, "later"]]) : "keep_state_and_data";
    },
  });
  const { perform, run, told } = otpWorld([twice]);
  perform((ctx) => genStatem.startLink(ctx, "twice", null));
  run(100);
  expect(told("event")).toEqual([
    ["internal", "again"],
    ["state_timeout", "later"],
  ]);
});
