/**
 * The membrane around a TypeScript solution: every value between it and the engine passes through here, in both directions.
 *
 * Invariant: the two sides share no object but frozen ones. Data is copied, functions and generators are wrapped, and any other
 * object of the engine becomes an empty handle. So whatever a solution changes, it changes only for itself.
 */

import {
  type Blocking,
  type Context,
  isBlocking,
  Pid,
  Raise,
  Ref,
  type Request,
} from "#beam/kernel/index.ts";
import { isContext } from "../guard.ts";
import { PORTABLE_MATH } from "../math.ts";

type AnyFunction = (...args: unknown[]) => unknown;
type Step = IteratorResult<Request, unknown>;

const TYPED_ARRAY_PROTOTYPE = Object.getPrototypeOf(Uint8Array.prototype);
const ERROR_KINDS = [TypeError, RangeError, ReferenceError, SyntaxError];

const isObject = (value: unknown): value is object => Object(value) === value;
const isPlain = (value: object): boolean =>
  Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;

function* relay(next: (answer: unknown) => Step): Blocking<unknown> {
  let step = next(undefined);
  while (step.done !== true) step = next(yield step.value);
  return step.value;
}

/** What both sides can reach, besides the built-in objects. */
const SHARED = [
  ...[Pid, Ref].flatMap((kind) => [kind, kind.prototype, kind.prototype.toString]),
  relay.prototype,
  ...Object.values(PORTABLE_MATH).flatMap((call) => [call, call.prototype]),
];

/** It uses no member of the value, since a solution can override them. Undefined unless the value is a typed array. */
function copyTypedArray(value: object): object | undefined {
  const kind: string | undefined = Reflect.get(TYPED_ARRAY_PROTOTYPE, Symbol.toStringTag, value);
  return kind === undefined ? undefined : Reflect.construct(Reflect.get(globalThis, kind), [value]);
}

function copyError(error: Error): Error {
  const Kind = ERROR_KINDS.find((kind) => error instanceof kind) ?? Error;
  const copy = new Kind(String(error.message));
  copy.name = String(error.name);
  copy.stack = String(error.stack);
  return copy;
}

function copyParts(value: object, cross: (part: unknown) => unknown): object {
  if (!Array.isArray(value))
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, cross(part)]));
  const copy: unknown[] = [];
  for (let index = 0; index < value.length; index++) copy.push(cross(value[index]));
  return copy;
}

// The `ctx` of a TypeScript solution: a frozen object with the system calls that a user's process has, and nothing else.

/** These tell the lab's secrets, lead to the lab's own code, write what the checks count, or serve the Elixir runtime. */
type Withheld = "seed" | "code" | "observe" | "reportOutcome" | "tellDistribution" | "compute" | "leadUs";

const FIELDS = ["self", "node", "nodeName", "clusterNames", "nodeIncarnation", "schedulers"] as const;
const SYSTEM_CALLS = [
  ...(["now", "systemTimeUs", "hasDefect", "condition", "draw", "drawBetween", "spend", "emit"] as const),
  ...(["send", "cast", "request", "exit", "link", "unlink", "monitor", "demonitor", "trapExit"] as const),
  ...(["spawn", "spawnMonitor", "isAlive", "processes", "processInfo", "setLabel", "parent"] as const),
  ...(["register", "unregister", "whereis", "registered", "makeRef", "alias", "unalias"] as const),
  ...(["sendAfter", "startTimer", "cancelTimer", "readTimer", "connectedNodes", "monitorNodes"] as const),
  ...(["tableNew", "tableGet", "tableHas", "tablePut", "tablePutNew", "tableAppend", "tableDelete"] as const),
  ...(["tableEntries", "tableSize", "tableExists", "tableNames", "tableOwner", "tableDrop"] as const),
  ...(["tableGiveAway", "tableSetHeir"] as const),
  ...(["diskGet", "diskPut", "diskDelete", "diskIsSynced", "diskIsDelayed"] as const),
];

/** A negative time would let a solution's timers and disk writes finish in the past. */
function requireWorkTime(us: unknown): void {
  if (!Number.isFinite(us) || (us as number) < 0) throw new Error("work takes a time in µs, 0 or more");
}

/** A new member of `Context` does not compile here until it is either listed or withheld. */
function createSolutionContext(
  ctx: Context,
  expose: (call: AnyFunction, isSystemCall: boolean) => AnyFunction,
): Omit<Context, Withheld> {
  const own = {} as Pick<Context, (typeof FIELDS)[number] | (typeof SYSTEM_CALLS)[number]>;
  for (const name of FIELDS) Object.defineProperty(own, name, { get: expose(() => ctx[name], false) });
  for (const name of SYSTEM_CALLS) {
    const call: AnyFunction = (...args) => {
      if (name === "spend") requireWorkTime(args[0]);
      return Reflect.apply(ctx[name], ctx, args);
    };
    Object.defineProperty(own, name, { value: expose(call, true) });
  }
  return Object.freeze(own);
}

export class Membrane {
  /** An object that comes back to the solution is the one that it had, so `===` works as it would without copies. */
  readonly #toSolution = new WeakMap<object, object>();
  /** Only for the solution's objects that cannot change. Unchanged state is therefore not copied again. */
  readonly #toEngine = new WeakMap<object, object>();
  /** What the API's functions get in place of each of the solution's contexts. */
  readonly #contexts = new WeakMap<object, Context>();
  /** The solution's context in the callback that is running. */
  #current: object | undefined;

  constructor() {
    for (const shared of SHARED) Object.freeze(shared);
  }

  /** The solution's version of an engine's value. */
  readonly inward = (value: unknown): unknown => {
    if (!isObject(value)) return value;
    const known = this.#toSolution.get(value);
    if (known !== undefined) return known;
    if (isBlocking(value)) return this.#blockingInward(value);
    if (isContext(value)) return this.#contextInward(value);
    let isConstant = true;
    const own = this.#copyInward(value, (part) => {
      const crossed = this.inward(part);
      isConstant &&= this.#isConstant(crossed);
      return crossed;
    });
    this.#toSolution.set(value, own);
    if (isConstant && !ArrayBuffer.isView(own)) this.#toEngine.set(own, value);
    return own;
  };

  /** Runs the solution's top level, and returns the engine's version of its result. */
  evaluate(topLevel: () => unknown): unknown {
    return this.#enter(undefined, () => this.#outward(topLevel()));
  }

  /** The engine's version of a solution's value. Reading it can run the solution's getters. */
  #outward(value: unknown, owner?: object, copies?: Map<object, object>): unknown {
    if (!isObject(value)) return value;
    const known = this.#toEngine.get(value) ?? copies?.get(value);
    if (known !== undefined) return known;
    if (this.#contexts.has(value)) return this.#contextOutward(value);
    const made = copies ?? new Map<object, object>();
    let isConstant = Object.isFrozen(value) && isPlain(value);
    const copy = this.#copyOutward(value, owner, (part) => {
      const crossed = this.#outward(part, value, made);
      isConstant &&= this.#isConstant(part);
      return crossed;
    });
    this.#toSolution.set(copy, value);
    if (isConstant) this.#toEngine.set(value, copy);
    else if (typeof value !== "function") made.set(value, copy);
    return copy;
  }

  /** Lets the solution call one of the engine's functions. It cannot call any that it merely finds in a value. */
  expose(call: AnyFunction): AnyFunction {
    return (...args) => {
      const given = args.map((argument) => this.#outward(argument));
      try {
        return this.inward(call(...given));
      } catch (thrown) {
        throw this.inward(thrown);
      }
    };
  }

  #isConstant(own: unknown): boolean {
    return !isObject(own) || this.#toEngine.has(own);
  }

  #copyInward(value: object, cross: (part: unknown) => unknown): object {
    if (isPlain(value)) return Object.freeze(copyParts(value, cross));
    if (value instanceof Pid) return Object.freeze(new Pid(value.node, value.serial, value.slot));
    if (value instanceof Ref) return Object.freeze(new Ref(value.node, value.serial, value.slot));
    if (value instanceof Error) return copyError(value);
    if (!(value instanceof Raise)) return copyTypedArray(value) ?? Object.freeze({});
    return Object.freeze({
      class: value.class,
      reason: this.inward(value.reason),
      toString: () => `${value}`,
    });
  }

  #copyOutward(value: object, owner: object | undefined, cross: (part: unknown) => unknown): object {
    if (typeof value === "function") return this.#functionOutward(value as AnyFunction, owner);
    if (isPlain(value)) return copyParts(value, cross);
    if (isBlocking(value)) return this.#blockingOutward(value);
    if (value instanceof Error) return copyError(value);
    // The engine refuses such an object where it needs plain data, and names its class.
    const standIn = { constructor: { name: String(value.constructor?.name ?? "") } };
    return copyTypedArray(value) ?? Object.setPrototypeOf(copyParts(value, cross), standIn);
  }

  #contextInward(ctx: Context): object {
    const own: object = createSolutionContext(ctx, (call, isSystemCall) =>
      this.expose((...args) => {
        if (isSystemCall) this.#requireCurrent(own);
        return call(...args);
      }),
    );
    // It has no fields of its own, so it gives nothing away if the solution passes it as data.
    const view: Context = Object.create(ctx);
    this.#toSolution.set(ctx, own).set(view, own);
    this.#contexts.set(own, view);
    return own;
  }

  #contextOutward(own: object): Context | undefined {
    this.#requireCurrent(own);
    return this.#contexts.get(own);
  }

  /** A context acts as whichever process its node is running, and that may be one of the lab's. */
  #requireCurrent(own: object): void {
    if (own !== this.#current) throw new Error("ctx works only while the callback that got it is running");
  }

  #functionOutward(callback: AnyFunction, owner: object | undefined): AnyFunction {
    return (...args) =>
      this.#enter(isContext(args[0]) ? (this.inward(args[0]) as object) : this.#current, () => {
        const given = args.map((argument) => this.#freeze(this.inward(argument)));
        return this.#outward(this.#freeze(Reflect.apply(callback, owner, given)));
      });
  }

  #blockingOutward(code: Blocking<unknown>): Blocking<unknown> {
    const context = this.#current;
    return relay((answer) =>
      this.#enter(context, () => {
        const { done, value } = code.next(this.#freeze(this.inward(answer)));
        const step = { done: done === true, value: this.#outward(this.#freeze(value)) } as Step;
        if (step.done !== true && step.value?.us !== undefined) requireWorkTime(step.value.us);
        return step;
      }),
    );
  }

  #blockingInward(code: Blocking<unknown>): Blocking<unknown> {
    const context = this.#current;
    const next = this.expose((answer) => {
      if (context !== undefined) this.#requireCurrent(context);
      return code.next(answer);
    });
    return relay(next as (answer: unknown) => Step);
  }

  /** Runs the solution's code, and lets only a copy of its exception out. */
  #enter<T>(context: object | undefined, work: () => T): T {
    const outer = this.#current;
    this.#current = context;
    try {
      return work();
    } catch (thrown) {
      throw this.#thrownOutward(thrown);
    } finally {
      this.#current = outer;
    }
  }

  #thrownOutward(thrown: unknown): unknown {
    try {
      return this.#outward(thrown);
    } catch {
      return new Error("threw a value that cannot be read");
    }
  }

  /** Freezes the solution's own copy of state and messages, as the guard does with the engine's. */
  #freeze<T>(own: T): T {
    if (this.#isConstant(own) || !isPlain(own as object) || this.#contexts.has(own as object)) return own;
    for (const part of Object.values(Object.freeze(own) as object)) this.#freeze(part);
    return own;
  }
}
