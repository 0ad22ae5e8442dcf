/** Raising and catching. Reasons are Erlang's; `Exception.normalize/3` makes exception structs of them. */

/**
 * The texts of some argument errors differ.
 *
 * @difference Values and printing
 */

import { type Context, Raise, type RaiseClass, type Term } from "#beam/kernel/index.ts";
import { stringOf } from "../terms/binaries.ts";
import type { Tuple } from "../terms/kinds.ts";
import { cons, EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { MACHINE } from "./machine.ts";

/** A raise whose stack trace is known. A plain `Raise` gets the line that was running when it is caught. */
export class TracedRaise extends Raise {
  readonly stack: Term;

  constructor(raiseClass: RaiseClass, reason: Term, stack: Term) {
    super(raiseClass, reason);
    this.stack = stack;
  }

  override stackTerm(): Term {
    return this.stack;
  }
}

export function currentStack(): Term {
  return MACHINE.at === null ? EMPTY : cons(MACHINE.at, EMPTY);
}

/** The `badarg` of a native function, which does not know its own name and arguments. */
export class WrongArgument extends Raise {
  readonly message: string;

  constructor(message: string) {
    super("error", "badarg");
    this.message = message;
  }
}

/** As on the BEAM, the message of an `ArgumentError` is in the first entry, under `error_info`. */
function withMessage(stack: Term, message: string): Term {
  const entries = (itemsOf(stack) ?? []) as Tuple[];
  const first: Tuple = entries[0] ?? ["erlang", "error", 1, EMPTY];
  const location = [...(itemsOf(first[3]) ?? []), ["error_info", { message: stringOf(message) }]];
  return listOf([first.with(3, listOf(location)), ...entries.slice(1)]);
}

const WRONG_ARGUMENT = [TypeError, SyntaxError, URIError];

/** Rethrows anything that Elixir code may not catch. `entry` is the library function that has failed, if that is known. */
export function traced(thrown: unknown, entry?: Term): TracedRaise {
  if (thrown instanceof TracedRaise) return thrown;
  const stack = entry === undefined ? currentStack() : cons(entry, currentStack());
  if (thrown instanceof WrongArgument)
    return new TracedRaise("error", "badarg", withMessage(stack, thrown.message));
  if (thrown instanceof Raise) return new TracedRaise(thrown.class, thrown.reason, stack);
  // The engine has refused a string, an integer or a depth of recursion that is beyond its limits.
  if (thrown instanceof RangeError) return new TracedRaise("error", "system_limit", stack);
  // A native function has met an argument that it does not check. The text of the exception depends on the engine.
  if (WRONG_ARGUMENT.some((kind) => thrown instanceof kind)) return new TracedRaise("error", "badarg", stack);
  throw thrown;
}

/** The reason with which a process exits when it does not catch something. */
export function exitReason({ class: kind, reason, stack }: TracedRaise): Term {
  if (kind === "exit") return reason;
  return [kind === "throw" ? ["nocatch", reason] : reason, stack];
}

/** `{class, reason, stacktrace}`. */
export function caught(thrown: unknown): Tuple {
  const raised = traced(thrown);
  return [raised.class, raised.reason, raised.stack];
}

export function reraise([raiseClass, reason, stack]: Tuple): never {
  throw new TracedRaise(raiseClass as RaiseClass, reason, stack);
}

/** An error that belongs to a call: `entry` is `{module, function, arguments or arity, location}`. */
export function errorIn(reason: Term, entry: Tuple): never {
  throw new TracedRaise("error", reason, cons(entry, currentStack()));
}

const ORDINALS = ["1st", "2nd", "3rd", "4th", "5th"];

/** The `ArgumentError` of a built-in function. `position` counts from 1. */
export function badArgument(position: number, cause: string): never {
  argumentError(
    `errors were found at the given arguments:\n\n  * ${ORDINALS[position - 1]} argument: ${cause}\n`,
  );
}

/** Caught, its reason is `:badarg`; rescued, it is an `ArgumentError` with this message. */
export function argumentError(message: string): never {
  throw new WrongArgument(message);
}

/** Raises an exception that has only a message. */
export function raiseMessage(exception: string, message: string): never {
  throw new Raise("error", {
    __struct__: `Elixir.${exception}`,
    __exception__: true,
    message: stringOf(message),
  });
}

export const NO_PROCESS = "processes and tables are not supported at compile time in the simulator";

export function raiseNoProcess(): never {
  MACHINE.hasNeededProcess = true;
  raiseMessage("RuntimeError", NO_PROCESS);
}

/** The context of the running process. */
export function context(): Context {
  return MACHINE.context ?? MACHINE.compilerContext ?? raiseNoProcess();
}
