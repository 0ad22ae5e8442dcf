/**
 * The boundary between the engine and a user's functions. It stops endless loops, freezes state and messages, notices
 * state outside a process and blocking calls that never run, and gives errors the user's line.
 *
 * These checks keep honest code deterministic. They are no security boundary: that is the sandbox, and a lab's membrane.
 */

/**
 * These mistakes are errors, with your line where it is known:
 *
 * - Changing state, a message or a top-level value. They are frozen, except for typed arrays.
 * - A blocking call without `yield*`. A generator that you store for later is not checked.
 * - An endless loop, which is [stopped](docs/reference/limits.md#your-code) at the same point in every run.
 * - State in a closure, if two trial runs of the first 5 s (at most 3,000 events) differ. An objective, a policy and a
 *   variable's functions are called twice on their first five inputs for this. Later uses go unnoticed.
 *
 * @reference api Determinism
 */

import { type Blocking, type Context, isBlocking, Raise, Steps, traceRaises } from "#beam/kernel/index.ts";
import { isInCallback } from "../features/agent-callback.ts";
import { BlockingCalls } from "./blocking-calls.ts";
import { CodeError, FatalCodeError } from "./code-error.ts";
import { freezeTerm } from "./freeze.ts";
import { isPlainObject } from "./plain-data.ts";

/** The name of the user's script in stack traces. */
export const SCRIPT_NAME = "mabeam-user-code";

/**
 * Loop iterations in one callback, or between two of its waits. The count is the same on every machine.
 * @limit Your code
 */
const ITERATIONS_MAX = 5_000_000;

const FRAME = new RegExp(`${SCRIPT_NAME}:(\\d+)`);
const WRITE_TO_FROZEN =
  /read.?only|not extensible|non-writable|non-configurable|Cannot delete|Cannot redefine/i;
const IMMUTABLE =
  "State, messages and top-level values are immutable: return a changed copy as the new state";

// biome-ignore lint/suspicious/noExplicitAny: the bound for any function
type AnyFunction = (...args: any[]) => unknown;

/** Where a line of the user's script is, and what is known about an error there. */
export interface Source {
  /** Of the main file. */
  readonly fileName: string;
  errorAt(line: number | undefined, message: string): CodeError;
}

/** The first items of what `started`, `reply`, `noreply` and `stop` make. */
const RESULT_TAGS: readonly unknown[] = ["ok", "reply", "noreply", "stop"];

/** Knows the line of a user's file on which a value was made, for mistakes that show only after the callback has returned. */
class ValueLines {
  /** The last call in the running callback that gave a callback's result. */
  lastResult: { readonly result: unknown; readonly line: number; readonly name: string } | undefined;
  /** The file's own version of a value that it has handed over. They differ behind a membrane. */
  asWritten: (value: unknown) => unknown = (value) => value;
  readonly #scripts: string[] = [];
  readonly #nonPlain = new WeakMap<object, number>();

  /** Each statement of `script` is on its line in the file. */
  addScript(script: string): void {
    this.#scripts.push(script);
  }

  /** Called with what a call or `new` has given. */
  note(result: object, line: number, name: string): void {
    if (Array.isArray(result)) {
      if (RESULT_TAGS.includes(result[0])) this.lastResult = { result, line, name };
    } else if (!isPlainObject(result) && !this.#nonPlain.has(result)) this.#nonPlain.set(result, line);
  }

  /** Known for the file's functions, and for objects that are not plain data. */
  ofValue(given: unknown): number | undefined {
    const value = this.asWritten(given);
    if (typeof value !== "function") return this.#nonPlain.get(value as object);
    const text = Function.prototype.toString.call(value);
    const script = this.#scripts.find((one) => one.includes(text));
    return script?.slice(0, script.indexOf(text)).split("\n").length;
  }
}

export class Guard {
  /** The context of the callback that is running, if it has one. */
  context: Context | undefined;
  /** How often the user's code has been entered. */
  entries = 0;
  readonly lines = new ValueLines();
  readonly #source: Source;
  #iterationsMax = ITERATIONS_MAX;
  #iterations = 0;
  #calls: BlockingCalls | undefined;
  #changedVariable: () => string | undefined = () => undefined;

  constructor(source: Source) {
    this.#source = source;
  }

  /** Called at the start of every loop iteration. */
  readonly tick = (): void => {
    if (++this.#iterations > this.#iterationsMax) throw new Error(this.#endlessLoop());
  };

  /** Called with the result of a call that must run, if it is blocking, before its callback next waits or returns. */
  readonly watchCall = (result: unknown, line: number, name: string): unknown => {
    if (typeof result !== "object" || result === null || this.#calls === undefined) return result;
    this.lines.note(result, line, name);
    return this.#calls.watch(result, line, name);
  };

  readonly releaseCall = <T>(result: T): T => this.#calls?.release(result) ?? result;

  /** From now on, a callback that assigns to one of these top-level variables is an error. */
  watch(names: readonly string[], read: () => readonly unknown[]): void {
    const initial = read();
    this.#changedVariable = () => names[read().findIndex((value, i) => !Object.is(value, initial[i]))];
  }

  errorAt(line: number | undefined, message: string): CodeError {
    return this.#source.errorAt(line, message);
  }

  /** The error for code that keeps state where it must not. */
  impure(message: string): CodeError {
    return new FatalCodeError(this.#source.fileName, undefined, message);
  }

  /** Anything but a function is left for the API's own argument checks. */
  wrap<F>(callback: F, iterationsMax = ITERATIONS_MAX): F {
    if (typeof callback !== "function") return callback;
    const guard = this;
    return function (this: unknown, ...args: unknown[]) {
      const context = isContext(args[0]) ? args[0] : undefined;
      for (const argument of args) if (argument !== context) freezeTerm(argument);
      const work = (): unknown => guard.#releaseResult((callback as AnyFunction).apply(this, args));
      const result = guard.run(work, context, iterationsMax);
      const isGenerator = isBlocking(result) && !(result instanceof Steps);
      return isGenerator ? guard.#drive(result, context) : freezeTerm(result);
    } as F;
  }

  run<T>(work: () => T, context?: Context, iterationsMax = ITERATIONS_MAX): T {
    const outer = this.context;
    const outerCalls = this.#calls;
    const calls = new BlockingCalls();
    this.#calls = calls;
    this.context = context;
    this.entries++;
    this.lines.lastResult = undefined;
    this.#iterationsMax = iterationsMax;
    this.#iterations = 0;
    try {
      const result = traceRaises(work);
      this.#requireStarted(calls);
      // The user's own `catch` may have swallowed the error.
      if (this.#iterations > iterationsMax) throw new Error(this.#endlessLoop());
      const changed = this.#changedVariable();
      if (changed === undefined) return result;
      throw this.impure(
        `a callback changed the top-level variable "${changed}". Time travel and replay cannot restore it: keep it in a process's state`,
      );
    } catch (error) {
      // A result that is missing usually causes another error, further on.
      this.#requireStarted(calls);
      throw this.#locate(error);
    } finally {
      this.context = outer;
      this.#calls = outerCalls;
      this.#iterations = 0;
    }
  }

  *#drive(generator: Blocking<unknown>, context: Context | undefined): Blocking<unknown> {
    let step = this.run(() => generator.next(), context);
    while (step.done !== true) {
      const answer = freezeTerm(yield step.value);
      step = this.run(() => generator.next(answer), context);
    }
    return freezeTerm(step.value);
  }

  #releaseResult(result: unknown): unknown {
    if (isBlocking(result)) this.releaseCall(this.lines.asWritten(result));
    return result;
  }

  #requireStarted({ firstWaiting: site }: BlockingCalls): void {
    if (site === undefined) return;
    const problem = isInCallback()
      ? "would wait, and an agent's callback cannot. To read a metric, use readMetric; for other work that waits, use runInBackground"
      : "does nothing without yield*. Put yield* before the call, in a generator such as *handleInfo(…) or function* helper(…)";
    throw this.#source.errorAt(site.line, `${site.name}(…) ${problem}`);
  }

  #endlessLoop(): string {
    return `endless loop: stopped after ${this.#iterationsMax / 1e6} million iterations in one call`;
  }

  /** Simulated exceptions are objects but no `Error`s. They only get their place. */
  #locate(error: unknown): unknown {
    if (error instanceof Raise) error.place ??= this.#source.errorAt(lineIn(error.trace), "");
    if (typeof error !== "object") return this.#source.errorAt(undefined, `threw ${String(error)}`);
    if (!(error instanceof Error) || error instanceof CodeError) return error;
    const text = error.name === "Error" ? error.message : `${error.name}: ${error.message}`;
    const message = error instanceof TypeError && WRITE_TO_FROZEN.test(text) ? `${text}. ${IMMUTABLE}` : text;
    return this.#source.errorAt(lineIn(error), message);
  }
}

/** The innermost line of the user's script in an error's stack. */
function lineIn(error: Error | undefined): number | undefined {
  const line = FRAME.exec(error?.stack ?? "")?.[1];
  return line === undefined ? undefined : Number(line);
}

export function isContext(value: unknown): value is Context {
  return typeof (value as Partial<Context> | null | undefined)?.drawBetween === "function";
}
