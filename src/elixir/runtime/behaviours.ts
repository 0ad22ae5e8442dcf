/**
 * An Elixir module as a kernel module, so that the behaviours of `beam/otp` can run its callbacks and start functions.
 * Messages and states pass as they are. Only what follows a callback, and the reason of a crash, are converted.
 */

import {
  andThen,
  type Blocking,
  type Context,
  exit,
  isBlocking,
  isTagged,
  type Module,
  type ProcessFunction,
  type Term,
} from "#beam/kernel/index.ts";
import { DECLINED, type Then } from "#beam/otp/index.ts";
import { monotonicUs } from "../natives/time.ts";
import { convertInit } from "../supervisors/child-specs.ts";
import { adoptNotice, adoptReason } from "../terms/foreign.ts";
import { isSmall, isTuple, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf } from "../terms/lists.ts";
import { dictionaryOf, NODE_STORE, putStored, storedAt } from "./dictionary.ts";
import { exitReason, traced } from "./errors.ts";
import { callEagerly } from "./execution.ts";
import { findExported, linkTo } from "./modules.ts";

type MayBlock = Term | Blocking<Term>;

/** `{message, stacktrace}` in the dictionary of a server that is about to end, for its crash report. */
const LAST_MESSAGE = "$last_message";

export function noteLastMessage(ctx: Context, message: Term, stack: Term = EMPTY): void {
  putStored(ctx, dictionaryOf(ctx.self), LAST_MESSAGE, [message, stack]);
}

/** An error becomes an exit with its stack trace, which the engine's behaviours would leave out. */
function rethrow(thrown: unknown): never {
  const raised = traced(thrown);
  if (raised.class === "error") exit(exitReason(raised));
  throw raised;
}

export function callFunction(ctx: Context, module: string, name: string, args: Tuple): MayBlock {
  return andThen<Term, Term>(
    () => callEagerly(ctx, linkTo(module, name, args.length), args),
    (result) => result,
    rethrow,
  );
}

/** Undefined for anything but a timeout, `:hibernate` or `{:continue, argument}`. */
export function thenOf(term: Term): Then | undefined {
  if (term === "hibernate") return term;
  if (term === "infinity") return { timeoutUs: Number.POSITIVE_INFINITY };
  if (isSmall(term) && term >= 0 && isSmall(1000 * term)) return { timeoutUs: 1000 * term };
  if (!isTuple(term)) return undefined;
  if (term.length === 2 && term[0] === "continue") return { continue: term[1] };
  return term[0] === "timeout" || term[0] === "hibernate" ? readTimeoutAction(term) : undefined;
}

/** `{:timeout, time, message}`, with `abs: true` or `false` as an optional last element. */
function readTimeoutAction([, time, message, options = EMPTY, ...more]: Tuple): Then | undefined {
  const all = itemsOf(options) ?? [options];
  const isValid = all.every((one) => isTagged(one, "abs") && typeof one[1] === "boolean");
  if (message === undefined || more.length > 0 || !isValid) return undefined;
  if (time === "infinity") return { timeoutUs: Number.POSITIVE_INFINITY };
  if (!isSmall(time)) return undefined;
  const isAbsolute = (all.at(-1) as Tuple | undefined)?.[1] === true;
  const timeoutUs = isAbsolute ? Math.max(1000 * time - monotonicUs(), 1) : 1000 * time;
  return isSmall(timeoutUs) && timeoutUs >= 0 ? { timeoutUs, message } : undefined;
}

/** The engine's form of `{tag, …}` with `size` elements and an optional last one. Undefined for any other result. */
function goingOn(result: Term, tag: string, size: number): Tuple | undefined {
  if (!isTuple(result) || result[0] !== tag) return undefined;
  if (result.length === size) return result;
  const then = result.length === size + 1 ? thenOf(result[size]) : undefined;
  return then === undefined ? undefined : result.with(size, then);
}

function initResult(result: Term): Term {
  if (isTuple(result) && result.length === 2 && result[0] === "error") return [DECLINED, result[1]];
  return goingOn(result, "ok", 2) ?? result;
}

/** Whether `:sys` has debugged some server of the node. */
const mayBeDebugged = (ctx: Context): boolean => storedAt(ctx, NODE_STORE, "sys_debug") === true;

/** One of `handle_call/3`, `handle_cast/2`, `handle_info/2` and `handle_continue/2`. */
class Handler {
  private readonly module: string;
  private readonly name: string;
  private readonly link: ReturnType<typeof linkTo>;
  private readonly isCall: boolean;

  constructor(module: string, name: string) {
    this.module = module;
    this.name = name;
    this.isCall = name === "handle_call";
    this.link = linkTo(module, name, this.isCall ? 3 : 2);
  }

  handle(ctx: Context, args: Tuple): MayBlock {
    let result: MayBlock;
    try {
      result = mayBeDebugged(ctx)
        ? callEagerly(ctx, linkTo("elixir_sys_debug", "handle", 3), [this.module, this.name, args])
        : callEagerly(ctx, this.link, args);
    } catch (thrown) {
      return this.rescue(ctx, args, thrown);
    }
    return isBlocking(result) ? this.waitFor(ctx, args, result) : this.follow(ctx, args, result);
  }

  private waitFor(ctx: Context, args: Tuple, rest: Blocking<Term>): Blocking<Term> {
    return andThen<Term, Term>(
      () => rest,
      (result) => this.follow(ctx, args, result),
      (raised) => this.rescue(ctx, args, raised),
    );
  }

  private follow(ctx: Context, args: Tuple, result: Term): Term {
    const converted =
      (this.isCall ? goingOn(result, "reply", 3) : undefined) ?? goingOn(result, "noreply", 2);
    if (converted === undefined) this.noteEnd(ctx, args, EMPTY);
    return converted ?? result;
  }

  private rescue(ctx: Context, args: Tuple, thrown: unknown): Term {
    const raised = traced(thrown);
    if (raised.class === "throw") return this.follow(ctx, args, raised.reason);
    if (this.name === "handle_info" && findExported(this.module, this.name, 2) === undefined)
      return ["noreply", args[1]];
    this.noteEnd(ctx, args, raised.stack);
    return rethrow(raised);
  }

  private noteEnd(ctx: Context, [first, from]: Tuple, stack: Term): void {
    const messages: Record<string, Term> = {
      handle_call: ["$gen_call", from, first],
      handle_cast: ["$gen_cast", first],
      handle_continue: ["continue", first],
    };
    noteLastMessage(ctx, messages[this.name] ?? first, stack);
  }
}

function callbacksOf(module: string): object {
  const call = new Handler(module, "handle_call");
  const cast = new Handler(module, "handle_cast");
  const info = new Handler(module, "handle_info");
  const next = new Handler(module, "handle_continue");
  return {
    init: (ctx: Context, argument: Term) =>
      andThen<Term, Term>(
        () => callFunction(ctx, module, "init", [argument]),
        initResult,
        (raised) => (raised.class === "throw" ? initResult(raised.reason) : rethrow(raised)),
      ),
    initSupervisor: (ctx: Context, argument: Term) =>
      andThen<Term, Term>(
        () => callFunction(ctx, module, "init", [argument]),
        (result) => convertInit(ctx, result),
      ),
    handleCall: (ctx: Context, request: Term, from: Term, state: Term) =>
      call.handle(ctx, [request, from, state]),
    handleCast: (ctx: Context, request: Term, state: Term) => cast.handle(ctx, [request, state]),
    handleInfo: (ctx: Context, message: Term, state: Term) => info.handle(ctx, [adoptNotice(message), state]),
    handleContinue: (ctx: Context, argument: Term, state: Term) => next.handle(ctx, [argument, state]),
    noteParentExit: (ctx: Context, message: Term) => noteLastMessage(ctx, adoptNotice(message)),
    callbackMode: ["handle_event_function", "state_enter"],
    handleEvent: (ctx: Context, ...event: Term[]) =>
      callFunction(ctx, "elixir_statem", "handle_event", [module, ...event.map(adoptNotice)]),
    // Only a state machine has data besides its state.
    terminate: (ctx: Context, reason: Term, state: Term, ...more: Term[]) =>
      more.length === 0
        ? callFunction(ctx, "elixir_server", "terminate", [module, adoptReason(reason), state])
        : callFunction(ctx, "elixir_statem", "terminate", [module, adoptReason(reason), state, ...more]),
  };
}

/** They name their code and hold none, so all programs share them. */
const kernelModules = new Map<string, Module>();

/** It has every function: one that the Elixir module lacks raises `undef` when it is called. */
export function kernelModuleOf(name: string): Module {
  let module = kernelModules.get(name);
  if (module === undefined) {
    const functions = new Proxy<Record<string, ProcessFunction>>(
      {},
      {
        get:
          (_, fn) =>
          (ctx: Context, ...args: Term[]) =>
            callFunction(ctx, name, String(fn), args),
      },
    );
    module = { name, functions, callbacks: callbacksOf(name) };
    kernelModules.set(name, module);
  }
  return module;
}
