/** Adds functions to a stack trace while an exception unwinds through them, so calls that do not raise pay nothing. */

/**
 * Of the library's functions, a stack trace has only the one that failed or waits, without a file or the attempted clauses. It ends at
 * the `try` that has caught it, also after `reraise`. It can have a function of yours that has made a tail call or, if the
 * library raises after calling it, has returned. An idle server of any kind is in `:gen_server.loop/5`.
 *
 * @difference Values and printing
 */

import { andThen, Raise, type RaiseClass, type Term } from "#beam/kernel/index.ts";
import type { Tuple } from "../terms/kinds.ts";
import { itemsOf, keywordValue, listOf } from "../terms/lists.ts";
import { structName } from "../terms/maps.ts";
import { TracedRaise, traced, WrongArgument } from "./errors.ts";
import { type Code, MACHINE, SUSPEND } from "./machine.ts";

/** The BEAM's default `backtrace_depth`. */
export const ENTRIES_MAX = 8;

/** A raise whose stack trace the program has given, as with `:erlang.raise/3`. It gets no further entries. */
class RaiseWithGivenStack extends TracedRaise {}

export function raiseWithStack(raiseClass: RaiseClass, reason: Term, stack: Term): never {
  throw new RaiseWithGivenStack(raiseClass, reason, stack);
}

const lineOf = (entry: Tuple): Term => keywordValue(entry[3], "line");

export function isSamePlace(one: Term, other: Term): boolean {
  if (!Array.isArray(one) || !Array.isArray(other)) return false;
  return [0, 1, 2].every((index) => one[index] === other[index]) && lineOf(one) === lineOf(other);
}

/** Returns what to rethrow after the library function `entry` has thrown. An exception struct tells its own cause, so it needs no arguments. */
export function withFailedCall<Thrown>(thrown: Thrown, entry: Tuple): Thrown | TracedRaise {
  if (MACHINE.context === undefined || (thrown instanceof Raise && thrown.class === "throw")) return thrown;
  const args = thrown instanceof Raise && structName(thrown.reason) ? itemsOf(entry[2]) : undefined;
  return traced(thrown, args === undefined ? entry : entry.with(2, args.length));
}

/** A native function that names itself in what it raises. One that may block names itself only for a wrong argument. */
export function namingFailures(run: Code, describe: (args: Tuple) => Tuple, mayBlock: boolean): Code {
  const fail = (thrown: unknown, args: Tuple): never => {
    throw mayBlock && !(thrown instanceof WrongArgument) ? thrown : withFailedCall(thrown, describe(args));
  };
  /** A test's schedule may put the operation off until after a pause. */
  const watchWait = (args: Tuple): void => {
    const { wait } = MACHINE;
    if (wait === undefined) return;
    MACHINE.wait = (ctx) =>
      andThen<Term, Term>(
        () => wait(ctx),
        (result) => result,
        (raised) => fail(raised, args),
      );
  };
  return (...args) => {
    try {
      const result = run(...args);
      if (result === SUSPEND && MACHINE.scheduler !== undefined) watchWait(args);
      return result;
    } catch (thrown) {
      return fail(thrown, args);
    }
  };
}

/**
 * Returns what to rethrow after a call at `caller` has thrown: the error with one more entry. As on the BEAM, direct recursion
 * gives one entry. Code that runs outside a process, such as a macro or an invariant, gets none.
 */
export function withCaller<Thrown>(thrown: Thrown, caller: Term): Thrown | TracedRaise {
  if (thrown instanceof RaiseWithGivenStack || MACHINE.context === undefined) return thrown;
  const raised = traced(thrown);
  const entries = itemsOf(raised.stack) ?? [];
  if (entries.length >= ENTRIES_MAX || isSamePlace(entries.at(-1), caller)) return raised;
  return new TracedRaise(raised.class, raised.reason, listOf([...entries, caller]));
}
