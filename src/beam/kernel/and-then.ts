/**
 * `andThen`: attaches a continuation to code that may block, without wrapping it in a generator.
 *
 * A generator that only delegates with `yield*` and inspects the result is created, suspended and resumed around each wait.
 * That costs about 600 instructions, and a restart nests three. Behaviours use this instead; user code need not.
 */

import { retainShape } from "../base/index.ts";
import { type Blocking, isBlocking, type Request, resume, Steps } from "./code.ts";
import { Raise } from "./raise.ts";

type MayWait<T> = T | Blocking<T>;

/**
 * Blocking code that runs `first`, then `follow` with its result, or `rescue` if `first` raised. Each of them may block.
 * As with a generator, nothing runs before the first step.
 */
export function andThen<A, B>(
  first: () => MayWait<A>,
  follow: (result: A) => MayWait<B>,
  rescue?: (raised: Raise) => MayWait<B>,
): Blocking<B> {
  return new Continuation(first, follow, rescue) as unknown as Blocking<B>;
}

class Continuation<A, B> extends Steps<B> {
  private readonly first: () => MayWait<A>;
  private readonly follow: (result: A) => MayWait<B>;
  private readonly rescue: ((raised: Raise) => MayWait<B>) | undefined;
  /** The blocked code of `first`, and that of `follow` or `rescue`. */
  private head: Blocking<unknown> | undefined = undefined;
  private tail: Blocking<unknown> | undefined = undefined;
  /** Whether the active one of these is a `Steps`; see `resume`. */
  private isSteps = false;

  constructor(
    first: () => MayWait<A>,
    follow: (result: A) => MayWait<B>,
    rescue?: (raised: Raise) => MayWait<B>,
  ) {
    super();
    this.first = first;
    this.follow = follow;
    this.rescue = rescue;
  }

  next(answer?: unknown): IteratorResult<Request, B> {
    if (this.tail !== undefined) return resume(this.tail, this.isSteps, answer) as IteratorResult<Request, B>;
    let result: unknown;
    try {
      if (this.head === undefined) {
        result = this.first();
        if (isBlocking(result)) {
          this.head = result;
          this.isSteps = result instanceof Steps;
        }
      }
      if (this.head !== undefined) {
        const step = resume(this.head, this.isSteps, answer);
        if (step.done !== true) return step;
        result = step.value;
      }
    } catch (raised) {
      if (this.rescue === undefined || !(raised instanceof Raise)) throw raised;
      return this.goOn(this.rescue(raised));
    }
    return this.goOn(this.follow(result as A));
  }

  private goOn(rest: MayWait<B>): IteratorResult<Request, B> {
    if (!isBlocking(rest)) return { done: true, value: rest as B };
    this.tail = rest;
    this.isSteps = rest instanceof Steps;
    return this.next();
  }
}

retainShape(new Continuation(Object, Object));
