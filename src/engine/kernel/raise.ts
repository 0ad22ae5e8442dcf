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

/** Not an `Error`, because capturing the unused host stack would cost more than the rest of a crash. */
export class Raise {
  readonly class: RaiseClass;
  readonly reason: Term;

  constructor(raiseClass: RaiseClass, reason: Term) {
    this.class = raiseClass;
    this.reason = reason;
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
      return [raised.reason, STACK];
    case "throw":
      return [["nocatch", raised.reason], STACK];
  }
}
