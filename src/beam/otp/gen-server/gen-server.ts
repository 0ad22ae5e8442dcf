/**
 * The gen_server behaviour: its callback types and `defineServer`.
 *
 * A callback that never blocks is a plain function and takes the fast path; one that calls another process or waits for a
 * message is a generator. A server may mix both.
 */

import { mistake } from "../../base/index.ts";
import type { Blocking, Code, Context, Module, Term } from "../../kernel/index.ts";
import type { CallResult, From, InitResult, NoreplyResult } from "./server-results.ts";

/** The callbacks, spelled as OTP's in camel case. An absent `handleInfo` drops the message. */
export interface ServerCallbacks<S extends Term> {
  init(ctx: Context, args: never): InitResult<S> | Blocking<InitResult<S>>;
  handleCall?(ctx: Context, request: never, from: From, state: S): CallResult<S> | Blocking<CallResult<S>>;
  handleCast?(ctx: Context, request: never, state: S): NoreplyResult<S> | Blocking<NoreplyResult<S>>;
  handleInfo?(ctx: Context, message: Term, state: S): NoreplyResult<S> | Blocking<NoreplyResult<S>>;
  handleContinue?(ctx: Context, argument: never, state: S): NoreplyResult<S> | Blocking<NoreplyResult<S>>;
  terminate?(ctx: Context, reason: Term, state: S): void | Blocking<void>;
}

/** The callbacks with the state type erased, as the behaviour itself calls them. */
export interface AnyCallbacks {
  init(ctx: Context, args: Term): unknown;
  /** A supervisor calls it in place of `init`, for a module that may serve either behaviour. */
  initSupervisor?(ctx: Context, args: Term): unknown;
  handleCall?(ctx: Context, request: Term, from: From, state: Term): unknown;
  handleCast?(ctx: Context, request: Term, state: Term): unknown;
  handleInfo?(ctx: Context, message: Term, state: Term): unknown;
  handleContinue?(ctx: Context, argument: Term, state: Term): unknown;
  terminate?(ctx: Context, reason: Term, state: Term): unknown;
  /** Gets the parent's exit message, before `terminate` gets its reason. */
  noteParentExit?(ctx: Context, message: Term, state: Term): void;
  /** Undefined if `sys` shows this caller the state as it is. */
  stateView?(ctx: Context, from: From, state: Term): StateView | undefined;
}

/** The form in which `sys` shows a state. */
export interface StateView {
  readonly shown: Term;
  /** The state that is shown as `changed`. */
  restore(changed: Term): Term;
}

/** A module whose processes are gen_servers; start it with `startLink(ctx, name, args)` or from a child spec. */
export function defineServer<S extends Term>(name: string, callbacks: ServerCallbacks<S>): Module {
  return { name, callbacks };
}

/** Caches the last lookup, because a busy server needs the same callbacks for every message. */
const found: { code: Code | undefined; module: string; callbacks: AnyCallbacks } = {
  code: undefined,
  module: "",
  callbacks: { init: () => "ignore" },
};

/** Looks up a module's callbacks in a node's code. A missing module is an error in the scenario's code list. */
export function callbacksOf(code: Code, module: string): AnyCallbacks {
  return module === found.module && code === found.code ? found.callbacks : findCallbacks(code, module);
}

function findCallbacks(code: Code, module: string): AnyCallbacks {
  const { callbacks } =
    code.get(module) ?? mistake(`no module named "${module}": list it in the scenario's code`);
  found.callbacks = (callbacks ??
    mistake(`module "${module}" has no callbacks: make it with defineServer`)) as AnyCallbacks;
  found.module = module;
  found.code = code;
  return found.callbacks;
}
