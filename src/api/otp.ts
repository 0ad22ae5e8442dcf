/** The entry point `mabeam-live/otp`: the parts of OTP beyond servers and static supervision trees. */

import * as kernel from "#beam/kernel/index.ts";
import * as otp from "#beam/otp/index.ts";
import type { Module, Term } from "./processes.ts";
import { type ChildOptions, type ChildSpec, childOf } from "./supervisors.ts";

export type { ChildOptions, ChildSpec };

/**
 * Waits for the first message that matches, or for any. Other messages stay in the mailbox.
 *
 * @example
 * // In a process:
 * ctx.send(ctx.self, "low");
 * ctx.send(ctx.self, "high");
 * yield* receive((message) => message === "high"); // => "high"
 */
export const receive: typeof kernel.receive = kernel.receive;

/**
 * Like `receive`, but gives `TIMEOUT` after so many virtual microseconds.
 *
 * @example
 * // In a process:
 * ctx.sendAfter(500, ctx.self, "tick");
 * yield* receiveWithin(1_000); // => "tick"
 */
export const receiveWithin: typeof kernel.receiveWithin = kernel.receiveWithin;

/**
 * What `receiveWithin` gives when no message matched in time.
 *
 * @example
 * // In a process:
 * (yield* receiveWithin(1_000)) === TIMEOUT; // => true
 */
export const TIMEOUT: typeof kernel.TIMEOUT = kernel.TIMEOUT;

/**
 * Occupies one of the node's schedulers for so many virtual microseconds, to model computation.
 *
 * @example
 * // In a process:
 * const beforeUs = ctx.now();
 * yield* work(2_000);
 * ctx.now() - beforeUs >= 2_000; // => true
 */
export const work: typeof kernel.work = kernel.work;

/**
 * Starts a server, by its module's name, linked to the caller. Gives `["ok", pid]` once `init` has returned.
 *
 * @example
 * // In a process:
 * yield* startLink(ctx, "counter", 3, { name: "mine" });
 * yield* call(ctx, "mine", "get"); // => 3
 */
export const startLink: typeof otp.startLink = otp.startLink;

/**
 * Stops a server and waits until it has ended. The default reason is "normal".
 *
 * @example
 * // In a process:
 * yield* startLink(ctx, "counter", 3, { name: "mine" });
 * yield* stopServer(ctx, "mine");
 * ctx.whereis("mine"); // => undefined
 */
export const stopServer: typeof otp.stopServer = otp.stopServer;

/**
 * Requests to a running supervisor, as in Erlang's `supervisor` module. A node's root supervisor is named "root".
 *
 * @example
 * const spare = defineSupervisor("spare", () => ["ok", [{}, []]]);
 * const children = [supervisorChild(spare)];
 * // In a process:
 * yield* supervisor.startChild(ctx, "spare", serverChild(counter, 4, { name: "late" }));
 * yield* call(ctx, "late", "get"); // => 4
 */
export const supervisor: typeof otp.supervisor = otp.supervisor;

/**
 * Elixir's `DynamicSupervisor`, for children that are started on demand.
 *
 * @example
 * // In a process:
 * yield* dynamicSupervisor.startLink(ctx, { name: "sessions" });
 * yield* dynamicSupervisor.startChild(ctx, "sessions", serverChild(counter, 0, { name: null }));
 * (yield* dynamicSupervisor.whichChildren(ctx, "sessions")).length; // => 1
 */
export const dynamicSupervisor: typeof otp.dynamicSupervisor = otp.dynamicSupervisor;

/**
 * Defines a gen_statem. Talk to it with `call` and `cast`; it answers with the action `["reply", from, value]`.
 *
 * @example
 * const door = defineStatem<string, null>("door", {
 *   callbackMode: "handle_event_function",
 *   init: () => startedIn("closed", null),
 *   handleEvent: (_ctx, type, _content, state) =>
 *     typeof type !== "string" && type[0] === "call"
 *       ? keepState(null, [["reply", type[1], state]])
 *       : nextState("open", null),
 * });
 * const children = [statemChild(door)];
 * // In a process:
 * cast(ctx, "door", "push");
 * yield* call(ctx, "door", "state"); // => "open"
 */
export const defineStatem: typeof otp.defineStatem = otp.defineStatem;

/**
 * The child specification of a state machine, with the same arguments as `serverChild`.
 *
 * @example
 * const lamp = defineStatem<string, null>("lamp", {
 *   callbackMode: "state_functions",
 *   init: () => startedIn("off", null),
 *   states: { off: () => keepState(null) },
 * });
 * const children = [statemChild(lamp, null, { name: "porch" })];
 * // In a process:
 * ctx.whereis("porch") !== undefined; // => true
 */
export function statemChild(module: Module, args: Term = null, options: ChildOptions = {}): ChildSpec {
  return childOf("gen_statem", module, args, options);
}

/**
 * The result of a state machine's `init`: its first state, its data and optional actions.
 *
 * @example
 * startedIn("closed", { tries: 0 }); // => ["ok", "closed", { tries: 0 }, []]
 */
export const startedIn: typeof otp.startedIn = otp.startedIn;

/**
 * A state machine's transition: the next state, the data and optional actions, such as a timeout in microseconds.
 *
 * @example
 * nextState("open", 0, [["state_timeout", 500, "close"]]); // => ["next_state", "open", 0, [["state_timeout", 500, "close"]]]
 */
export const nextState: typeof otp.nextState = otp.nextState;

/**
 * A state machine's result that stays in the current state, with new data and optional actions.
 *
 * @example
 * keepState(1, ["postpone"]); // => ["keep_state", 1, ["postpone"]]
 */
export const keepState: typeof otp.keepState = otp.keepState;

/**
 * Elixir's `Task.async`: runs `[module, function, args]` in a linked process.
 *
 * @example
 * const maths: Module = { name: "maths", functions: { double: (_ctx: Context, n: number) => 2 * n } };
 * // In a process:
 * const task = taskAsync(ctx, ["maths", "double", [21]]);
 * yield* taskAwait(ctx, task); // => 42
 */
export const taskAsync: typeof otp.taskAsync = otp.taskAsync;

/**
 * Elixir's `Task.await`: waits for a task's result, and exits after the timeout (default 5 virtual seconds).
 *
 * @example
 * const reader: Module = { name: "reader", functions: { read: (ctx: Context) => call(ctx, "counter", "get") } };
 * // In a process:
 * yield* taskAwait(ctx, taskAsync(ctx, ["reader", "read", []]), 100_000); // => 0
 */
export const taskAwait: typeof otp.taskAwait = otp.taskAwait;

/**
 * Starts Elixir's `Registry`, linked to the caller. Its keys are "unique" or "duplicate".
 *
 * @example
 * // In a process:
 * yield* startRegistry(ctx, { name: "rooms", keys: "unique" });
 * yield* startLink(ctx, "counter", 8, { name: ["via", "rooms", "lobby"] });
 * yield* call(ctx, ["via", "rooms", "lobby"], "get"); // => 8
 */
export const startRegistry: typeof otp.startRegistry = otp.startRegistry;

/**
 * Registers the caller in a registry under a key, with a value. The entry ends with the process.
 *
 * @example
 * // In a process:
 * yield* startRegistry(ctx, { name: "topics", keys: "duplicate" });
 * registerKey(ctx, "topics", "news", null)[0]; // => "ok"
 */
export const registerKey: typeof otp.registerKey = otp.registerKey;

/**
 * The `[pid, value]` entries of a registry under a key.
 *
 * @example
 * // In a process:
 * yield* startRegistry(ctx, { name: "topics", keys: "duplicate" });
 * registerKey(ctx, "topics", "news", "daily");
 * lookupKey(ctx, "topics", "news"); // => [[ctx.self, "daily"]]
 */
export const lookupKey: typeof otp.lookupKey = otp.lookupKey;
