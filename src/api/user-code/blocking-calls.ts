/** Finds blocking calls that lack their `yield*`, and so never happen. `instrument.ts` says which calls are watched. */

import { type Blocking, isBlocking } from "#beam/kernel/index.ts";

interface CallSite {
  readonly line: number;
  readonly name: string;
}

/** The calls of one stretch of a callback, between two waits, that have not begun to run. */
export class BlockingCalls {
  #waiting: Map<unknown, CallSite> | undefined;

  /** Returns the result of a call, or blocking code that stands for it. A later site of the same result replaces the earlier. */
  watch(result: unknown, line: number, name: string): unknown {
    if (!isBlocking(result)) return result;
    this.#waiting ??= new Map();
    const watched = this.#waiting.has(result) ? result : this.#noticingStart(result);
    this.#waiting.set(watched, { line, name });
    return watched;
  }

  /** For a result that someone else will run, or may leave unused. */
  release<T>(result: T): T {
    this.#waiting?.delete(result);
    return result;
  }

  get firstWaiting(): CallSite | undefined {
    return this.#waiting?.values().next().value;
  }

  #noticingStart(code: Blocking<unknown>): Blocking<unknown> {
    const watched: Blocking<unknown> = delegate(code, () => this.release(watched));
    return watched;
  }
}

function* delegate(code: Blocking<unknown>, onStart: () => void): Blocking<unknown> {
  onStart();
  return yield* code;
}
// A lab and its solution both get such generators, so neither may change how they run.
Object.freeze(delegate.prototype);
