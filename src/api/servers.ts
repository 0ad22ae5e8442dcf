/** Public API: gen_server. The declarations only attach public documentation to the engine's names. */

import * as otp from "#beam/otp/index.ts";

/**
 * Defines a gen_server from its callbacks: `init`, `handleCall`, `handleCast`, `handleInfo`, `handleContinue` and
 * `terminate`. A callback that waits, for a call for example, is a generator. State is immutable: return the new one.
 *
 * @example
 * const counter = defineServer<number>("counter", {
 *   init: (_ctx, start: number) => started(start),
 *   handleCall: (_ctx, _request: "get", _from, count) => reply(count, count),
 *   handleCast: (_ctx, amount: number, count) => noreply(count + amount),
 * });
 * // In a process:
 * yield* call(ctx, "counter", "get"); // => 0
 */
export const defineServer: typeof otp.defineServer = otp.defineServer;

/**
 * The result of `init`: the first state. As with `reply` and `noreply`, a last argument `{ timeoutUs }` asks for a
 * "timeout" message when idle, and `{ continue: term }` for `handleContinue`.
 *
 * @example
 * started(0); // => ["ok", 0]
 * started(0, { continue: "load" }); // => ["ok", 0, { continue: "load" }]
 */
export const started: typeof otp.started = otp.started;

/**
 * The result of `handleCall`: the answer and the next state.
 *
 * @example
 * const tickets = defineServer<number>("tickets", {
 *   init: () => started(1),
 *   handleCall: (_ctx, _request, _from, next) => reply(next, next + 1),
 * });
 * const children = [serverChild(tickets)];
 * // In a process:
 * [yield* call(ctx, "tickets", "take"), yield* call(ctx, "tickets", "take")]; // => [1, 2]
 */
export const reply: typeof otp.reply = otp.reply;

/**
 * The result of a callback that sends no answer: the next state.
 *
 * @example
 * noreply({ count: 1 }); // => ["noreply", { count: 1 }]
 */
export const noreply: typeof otp.noreply = otp.noreply;

/**
 * The result of a callback that ends its server: the exit reason and the last state.
 *
 * @example
 * const once = defineServer<null>("once", { init: () => started(null), handleCall: () => stop("normal", null) });
 * const children = [serverChild(once, null, { restart: "transient" })];
 * // In a process:
 * yield* tryCall(ctx, "once", "finish"); // => { ok: false, error: "normal" }
 */
export const stop: typeof otp.stop = otp.stop;

/**
 * Sends a request and waits for the answer, 5 virtual seconds by default. The server is a pid, a local name, or
 * `{ name, node }` with `node` counted from 0. The caller exits if the server is absent, crashes or is too late.
 *
 * @example
 * // In a process:
 * yield* call(ctx, { name: "counter", node: 0 }, "get", 100_000); // => 0
 */
export const call: typeof otp.call = otp.call;

/**
 * Like `call`, but a failure is a value: "noproc", "timeout", `["nodedown", node]` or the server's exit reason.
 *
 * @example
 * // In a process:
 * yield* tryCall(ctx, "nobody", "get"); // => { ok: false, error: "noproc" }
 */
export const tryCall: typeof otp.tryCall = otp.tryCall;

/**
 * Sends a request to `handleCast` without waiting. It never fails, even if the server is absent.
 *
 * @example
 * // In a process:
 * cast(ctx, "counter", 5);
 * yield* call(ctx, "counter", "get"); // => 5
 */
export const cast: typeof otp.cast = otp.cast;

/**
 * Answers a call outside the result of `handleCall`, possibly later or from another process.
 *
 * @example
 * const eager = defineServer<null>("eager", {
 *   init: () => started(null),
 *   handleCall(ctx, _request, from) {
 *     replyTo(ctx, from, "accepted");
 *     return noreply(null);
 *   },
 * });
 * const children = [serverChild(eager)];
 * // In a process:
 * yield* call(ctx, "eager", "job"); // => "accepted"
 */
export const replyTo: typeof otp.replyTo = otp.replyTo;

/**
 * The caller that waits for an answer. Keep it in the state to answer later with `replyTo`.
 *
 * @example
 * const slow = defineServer<From | null>("slow", {
 *   init: () => started(null),
 *   handleCall: (_ctx, _request, from) => noreply(from, { timeoutUs: 1_000 }),
 *   handleInfo(ctx, _timeout, from) {
 *     if (from !== null) replyTo(ctx, from, "done");
 *     return noreply(null);
 *   },
 * });
 * const children = [serverChild(slow)];
 * // In a process:
 * yield* call(ctx, "slow", "job"); // => "done"
 */
export type From = otp.From;
