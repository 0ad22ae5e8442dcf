/**
 * `Raise`: a simulated Erlang exception. The process boundary catches it and turns it into an exit signal; no other part of
 * the product may swallow it. Any other JavaScript exception is a programmer error and stops the run.
 *
 * The three classes are Erlang's: `exit(R)` exits with R, `error(R)` with {R, Stack}, and an uncaught `throw(R)` with
 * {{nocatch, R}, Stack} (Erlang reference manual, "Errors and Error Handling").
 */

import { formatTerm, type Term } from "./term.ts";

export type RaiseClass = "exit" | "error" | "throw";

/** Stands where Erlang would put a stack trace: host stacks differ between engines and must not enter a run. */
export const STACK = "$stack";

let isTracing = false;

/** Runs a user's code, so that each `Raise` in it keeps the host's stack, from which the user's line can be read. */
export function traceRaises<T>(work: () => T): T {
  const outer = isTracing;
  isTracing = true;
  try {
    return work();
  } finally {
    isTracing = outer;
  }
}

/** Not an `Error`, because capturing the unused host stack would cost more than the rest of a crash. */
export class Raise {
  readonly class: RaiseClass;
  readonly reason: Term;
  /** The cause in words. Like the two fields below, it is only for reports, and never enters the run. */
  readonly explanation: string | undefined;
  /** Has the host's stack, if it was raised within `traceRaises`. */
  readonly trace: Error | undefined = isTracing ? new Error() : undefined;
  /** Where the user's code raised it, once that is known. */
  place: { readonly file: string; readonly line: number | undefined } | undefined = undefined;

  constructor(raiseClass: RaiseClass, reason: Term, explanation?: string) {
    this.class = raiseClass;
    this.reason = reason;
    this.explanation = explanation;
  }

  /** The stack trace in an exit reason. */
  stackTerm(): Term {
    return STACK;
  }

  /** Gives a readable message if one is raised outside any process by mistake. */
  toString(): string {
    return `${this.class}(${formatTerm(this.reason)})`;
  }
}

/** The process has been ended by a signal to itself: unlike a raise, its own code cannot catch it. */
export class SelfExit {
  readonly reason: Term;

  constructor(reason: Term) {
    this.reason = reason;
  }
}

export function exit(reason: Term): never {
  throw new Raise("exit", reason);
}

export function error(reason: Term): never {
  throw new Raise("error", reason);
}

export function raiseThrow(reason: Term): never {
  throw new Raise("throw", reason);
}

/** The exit reason of a process that did not catch `raised`. */
export function exitReasonOf(raised: Raise): Term {
  switch (raised.class) {
    case "exit":
      return raised.reason;
    case "error":
      return [raised.reason, raised.stackTerm()];
    case "throw":
      return [["nocatch", raised.reason], raised.stackTerm()];
  }
}
