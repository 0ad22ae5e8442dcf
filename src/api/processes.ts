/** Public API: the vocabulary of processes. The declarations only attach public documentation to the kernel's names. */

import type * as base from "#beam/base/index.ts";
import * as kernel from "#beam/kernel/index.ts";

/**
 * Plain immutable data, which messages and process state are made of. Atoms are strings and tuples are arrays.
 * Declare your own with `type`: TypeScript does not accept an `interface` as a term.
 *
 * @example
 * const message: Term = ["deposit", { account: "a1", cents: 250 }];
 * isTagged(message, "deposit"); // => true
 */
export type Term = kernel.Term;

/**
 * The identity of a process. Compare pids with `===`.
 *
 * @example
 * // In a process:
 * const pid: Pid | undefined = ctx.whereis("counter");
 * pid === ctx.self; // => false
 */
export type Pid = kernel.Pid;

/**
 * What a process can do: send, link, monitor, set timers, use tables and the disk. Every callback gets it first.
 * Take time and randomness from here, never from `Date` or `Math.random`, or runs will not repeat.
 *
 * @example
 * const tickSoon = (ctx: Context) => ctx.sendAfter(ctx.drawBetween("jitter", 100, 200), ctx.self, "tick");
 * // In a process:
 * tickSoon(ctx);
 * yield* receive(); // => "tick"
 */
export type Context = kernel.Context;

/**
 * Code that may wait in virtual time and then returns a `T`. Write it as a generator and call it with `yield*`.
 *
 * @example
 * function* isZero(ctx: Context): Blocking<boolean> {
 *   return (yield* call(ctx, "counter", "get")) === 0;
 * }
 * // In a process:
 * yield* isZero(ctx); // => true
 */
export type Blocking<T> = kernel.Blocking<T>;

/**
 * Named code: the result of `defineServer` or `defineSupervisor`, or plain functions for `ctx.spawn` and tasks.
 * Its members other than `name` and `functions` are internal.
 *
 * @example
 * const greeter: Module = { name: "greeter", functions: { greet: (ctx: Context, to: Pid) => ctx.send(to, "hello") } };
 * // In a process:
 * ctx.spawn(["greeter", "greet", [ctx.self]]);
 * yield* receive(); // => "hello"
 */
export type Module = kernel.Module;

/**
 * A value, or the reason why there is none.
 *
 * @example
 * // In a process:
 * const result: Result<Term> = yield* tryCall(ctx, "counter", "get");
 * result; // => { ok: true, value: 0 }
 */
export type Result<T> = base.Result<T, Term>;

/**
 * Whether a term is a tuple that begins with `tag`.
 *
 * @example
 * isTagged(["add", 1], "add"); // => true
 * isTagged("add", "add"); // => false
 */
export const isTagged: (term: Term, tag: Term) => term is readonly Term[] = kernel.isTagged;

/**
 * Crashes the calling process with a reason, like Erlang's `exit/1`. A JavaScript exception is different: it counts as a
 * mistake in the scenario and rejects the whole run.
 *
 * @example
 * const fragile = defineServer<null>("fragile", { init: () => started(null), handleCall: () => exit("boom") });
 * const children = [serverChild(fragile)];
 * // In a process:
 * yield* tryCall(ctx, "fragile", "hello"); // => { ok: false, error: "boom" }
 */
export const exit: (reason: Term) => never = kernel.exit;
